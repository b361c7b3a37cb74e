/** The role lablabs.rke2, from https://github.com/lablabs/ansible-role-rke2 at 4f66066 (tasks/main.yml and rolling_restart.yml). */
import { type GalaxyModels, type RoleModel, service } from '../../../input/runbooks/ansible/galaxy/model.js';

const waitFor = (command: string, condition: string): RoleModel['defaults'] => ({
  shell: command,
  register: 'rke2_check',
  until: condition,
});

const rollingRestart = [
  {
    shell:
      'kubectl cordon {{ rke2_node_name }} && kubectl drain {{ rke2_node_name }} --ignore-daemonsets --delete-emptydir-data {{ rke2_drain_additional_args }}',
    when: 'rke2_drain_node_during_upgrade',
  },
  service("rke2-{{ 'server' if inventory_hostname in groups[rke2_servers_group_name] else 'agent' }}", 'restarted'),
  waitFor('kubectl get nodes', "'NotReady' not in rke2_check.stdout"),
  { shell: 'kubectl uncordon {{ rke2_node_name }}', when: 'rke2_drain_node_during_upgrade' },
  {
    shell: 'kubectl wait --for=condition=Ready pod --all -A',
    when: 'rke2_wait_for_all_pods_to_be_healthy',
  },
];

const LABLABS: RoleModel = {
  origin: 'lablabs/ansible-role-rke2 of June 2026',
  defaults: {
    rke2_servers_group_name: 'masters',
    rke2_agents_group_name: 'workers',
    rke2_node_name: '{{ inventory_hostname }}',
    rke2_drain_node_during_upgrade: false,
    rke2_drain_additional_args: '',
    rke2_wait_for_all_pods_to_be_healthy: false,
  },
  tasks: [{ shell: 'curl -sfL https://get.rke2.io | INSTALL_RKE2_VERSION={{ rke2_version }} sh -' }],
  rolling: {
    hosts: '{{ groups[rke2_servers_group_name] | union(groups[rke2_agents_group_name] | default([])) }}',
    tasks: rollingRestart,
  },
};

export const galaxy: GalaxyModels = { roles: { 'lablabs.rke2': LABLABS } };
