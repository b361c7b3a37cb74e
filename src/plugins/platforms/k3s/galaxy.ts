/** The collection k3s.orchestration, from https://github.com/k3s-io/k3s-ansible at 281554e. */
import { lookUp } from '../../../model/values.js';
import { type GalaxyModels, type PlaybookModel, type RoleModel, service } from '../../../input/runbooks/ansible/galaxy/model.js';
import { baseName } from '../../../source/paths.js';
import { replaceBinary } from './ansible.js';
import { XANMANNING_K3S } from './xanmanning.js';

const origin = 'k3s-ansible 1.2.2';
const defaults = { server_group: 'server', agent_group: 'agent' };
const UNIT = "{{ 'k3s' if server_group in group_names else 'k3s-agent' }}";
const SERVERS = '(groups[server_group] | default(ansible_play_hosts_all))';
const install = { shell: replaceBinary('k3s', '{{ k3s_version }}') };

const role = (...tasks: RoleModel['tasks']): RoleModel => ({ origin, defaults, tasks });

const ROLES: Readonly<Record<string, RoleModel>> = {
  'k3s.orchestration.k3s_upgrade': role(service(UNIT, 'stopped'), install, service(UNIT, 'restarted')),
  'k3s.orchestration.k3s_server': role(
    install,
    {
      when: `inventory_hostname == ${SERVERS}[0]`,
      block: [service('k3s', 'restarted'), { pause: { seconds: 10 }, when: `${SERVERS} | length > 1` }],
    },
    { ...service('k3s', 'restarted'), when: `inventory_hostname != ${SERVERS}[0]` },
  ),
  // It configures packages, kernel parameters and the firewall, and restarts nothing.
  'k3s.orchestration.prereq': role(),
  'k3s.orchestration.k3s_agent': role(install, service('k3s-agent', 'restarted')),
};

const upgrade = ['k3s.orchestration.k3s_upgrade'];

const PLAYBOOKS: Readonly<Record<string, PlaybookModel>> = {
  'k3s.orchestration.upgrade': {
    origin,
    plays: [
      { hosts: 'server', serial: 1, roles: upgrade },
      { hosts: 'agent', roles: upgrade },
    ],
  },
  'k3s.orchestration.reboot': {
    origin,
    plays: [
      { hosts: 'server', serial: 1, tasks: [{ reboot: { test_command: 'kubectl get nodes' } }] },
      { hosts: 'agent', serial: 1, tasks: [{ reboot: {} }] },
    ],
  },
  // Its first play prepares new hosts.
  'k3s.orchestration.site': {
    origin,
    plays: [
      { hosts: 'server', roles: ['k3s.orchestration.k3s_server'] },
      { hosts: 'agent', roles: ['k3s.orchestration.k3s_agent'] },
    ],
  },
};

export const galaxy: GalaxyModels = {
  roles: { ...ROLES, 'xanmanning.k3s': XANMANNING_K3S },
  playbook: (name) => lookUp(PLAYBOOKS, baseName(name.replace(/k3s-ansible\/playbooks?\//, 'k3s.orchestration.'))),
  groups: ['k3s_cluster'],
};
