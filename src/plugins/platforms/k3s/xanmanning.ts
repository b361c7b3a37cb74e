/** The role xanmanning.k3s, from https://github.com/PyratLabs/ansible-role-k3s at 9fb0cd4 (tasks/state_*.yml). */
import { type RoleModel, service } from '../../../input/runbooks/ansible/galaxy/model.js';
import { replaceBinary } from './ansible.js';

const CONTROL_NODES =
  "ansible_play_hosts | map('extract', hostvars) | selectattr('k3s_control_node', 'defined') | selectattr('k3s_control_node')";
const PRIMARY = `k3s_control_delegate | default(${CONTROL_NODES} | map(attribute='inventory_hostname') | first | default(ansible_play_hosts[0]))`;
const restart = service('k3s', 'restarted');

export const XANMANNING_K3S: RoleModel = {
  origin: 'PyratLabs/ansible-role-k3s of May 2026',
  defaults: { k3s_state: 'installed', k3s_release_version: false },
  unless: "k3s_state not in ['installed', 'started', 'stopped', 'restarted']",
  tasks: [
    { ...service('k3s', 'stopped'), when: "k3s_state in ['stopped', 'restarted']" },
    { ...service('k3s', 'started'), when: "k3s_state in ['started', 'restarted']" },
    {
      when: "k3s_state == 'installed'",
      block: [
        { shell: replaceBinary('k3s', "{{ k3s_release_version or 'stable' }}") },
        { ...restart, when: `inventory_hostname == ${PRIMARY}` },
        // The others restart in one handler.
        { ...restart, when: `inventory_hostname != ${PRIMARY}` },
        {
          command: 'kubectl get nodes',
          register: 'k3s_node_list',
          until: "'NotReady' not in k3s_node_list.stdout",
          when: [
            'k3s_build_cluster | default(true)',
            'k3s_control_node | default(false)',
            'not (k3s_skip_validation | default(false) or k3s_skip_post_checks | default(false))',
            "(k3s_server | default({})).get('flannel-backend') != 'none'",
          ],
        },
      ],
    },
  ],
};
