import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { membersByName } from '../../../../src/input/runbooks/ansible/group-names.js';
import { stepsOf } from '../helpers.js';
import { HOSTS, play, readPlaybook, timeline } from './helpers.js';

const REBOOT = 'reboot: {}';
const MASTERS = 'reboot cp-1 cp-2 cp-3';
const WORKERS = 'reboot worker-1 worker-2 worker-3 worker-4';
const ALL = ['reboot cp-1 cp-2 cp-3 worker-1 worker-2', 'reboot worker-3 worker-4'];
const plays = (...patterns) => patterns.map((pattern) => play(pattern, REBOOT)).join('');

test('a shared prefix in camel case names the cluster', () => {
  const { steps } = stepsOf('site.yml', plays('shopFirstMaster', 'shopOtherMasters', 'shopWorkers'));
  assert.equal(timeline(steps), ['reboot cp-1', 'reboot cp-2 cp-3', WORKERS]);
});

test('an include with a computed name does not match files that the role includes by name', () => {
  const include = (file) => `- include_tasks: "${file}"\n`;
  const files = {
    'roles/os/tasks/main.yml': '- include_tasks: master.yml\n- include_tasks: worker.yml\n  when: false\n',
    'roles/os/tasks/master.yml': include('{{ ansible_os_family | lower }}.yml'),
    'roles/os/tasks/worker.yml': include('{{ ansible_os_family | lower }}.yml'),
    'roles/os/tasks/debian.yml': '- reboot: {}\n',
  };
  assert.equal(timeline(readPlaybook('- { hosts: cp-1, roles: [os] }', { files }).steps), ['reboot cp-1']);
});

test('infers the node role from common Ansible group names', () => {
  const names = {
    'control-plane': 'k3s_servers kube-master controlPlane control_plane_nodes rke2_server k8smasters cp',
    workers: 'k8s_workers worker_nodes rke2_agents minions',
    'first-control-plane': 'first_master master_init',
    'other-control-plane': 'additional_servers secondary_control_plane',
    nodes: 'nodes k8s_nodes',
    all: 'k3s microk8s_cluster all_nodes',
    undefined: 'db_servers gpu_workers proxmox primary first_worker hosts',
  };
  for (const [role, list] of Object.entries(names))
    for (const name of list.split(' ')) assert.is(`${name}: ${membersByName(name)}`, `${name}: ${role}`);
});

const withoutHosts = (options) => ({ ...options, files: { 'hosts.ini': undefined, ...options?.files } });

/** Each case: the playbook, its timeline, its problems, and options. There is no hosts.ini unless it is given. */
const CASES = {
  'without an inventory, groups are inferred from their names': [
    plays('k8s_masters', 'k8s-worker-nodes'),
    [MASTERS, WORKERS],
    [/^warning: no Ansible inventory/],
  ],
  'a group "node" next to "master" is the workers': [plays('master', 'node'), [MASTERS, WORKERS], [/^warning/]],
  'a group "nodes" next to "workers" is all nodes': [plays('nodes', 'workers'), [...ALL, WORKERS], [/^warning/]],
  'a prefix shared by group names is ignored': [plays('pi_masters', 'pi_workers'), [MASTERS, WORKERS], [/^warning/]],
  'a word shared in the middle of group names is ignored': [
    plays('k8s_prod_control_plane', 'k8s_prod_workers'),
    [MASTERS, WORKERS],
    [/^warning/],
  ],
  'a group named after the shared prefix is all nodes': [plays('pi_masters', 'pi_workers', 'pi'), [MASTERS, WORKERS, ...ALL], [/^warning/]],
  'group names without separators are recognized': [plays('masternodes', 'workernodes'), [MASTERS, WORKERS], [/^warning/]],
  'a single group with a role in its name gets the nodes of that role': [
    plays('attic_workers'),
    [WORKERS],
    [/^warning: no/, /attic_workers has the workers/],
  ],
  'a group "servers" on its own is all nodes': [plays('servers'), ALL, [/^warning: no/, /servers has all nodes/]],
  'a group "servers" next to "agents" is the control plane': [plays('servers', 'agents'), [MASTERS, WORKERS], [/^warning: no/]],
  'a group "servers" in a k3s playbook is the control plane': [`# k3s\n${plays('servers')}`, [MASTERS], [/^warning: no/]],
  'groups are also inferred from when conditions': [
    play('all', ...['workers', 'masters'].map((role) => `${REBOOT}, when: inventory_hostname in groups.prod_${role}`)),
    [WORKERS, MASTERS],
    [/^warning: no/],
  ],
  'a task conditional on an unknown group is assumed to run': [
    play('masters', `${REBOOT}, when: inventory_hostname in groups.gpu`),
    [MASTERS],
    [/^warning: no/, /^warning: assuming that this task runs/],
  ],
  'a single unknown group in a default filter is all nodes': [
    plays(`"{{ target | default('attic') }}"`),
    ALL,
    [/^warning: no/, /attic has all nodes/],
  ],
  'warns about a skipped task whose group the missing inventory may define': [
    play('masters', `service: name=kubelet state=restarted, when: "'gpu' in group_names"`, REBOOT),
    [MASTERS],
    [/^warning: no/, /^warning: this task is skipped on every host, but/],
  ],
  'warns about a skipped task whose variable the missing inventory may set': [
    play('masters', 'command: kubeadm upgrade apply v1.35.0, when: "is_first | default(false)"', REBOOT),
    [MASTERS],
    [/^warning: no/, /^warning: this task is skipped on every host, but/],
  ],
  'a group in a delegate_to expression is inferred': [
    play('"workers[0]"', `${REBOOT}, delegate_to: "{{ groups['rke2_servers'][-1] }}"`),
    ['reboot cp-3'],
    [/^warning/],
  ],
  'an unknown group among known ones is an error': [
    plays('masters', 'db_servers'),
    [MASTERS],
    [/^warning/, /^error: db_servers matches no host/],
  ],
  'a single unknown group is assumed to be all nodes': [
    plays('attic'),
    ALL,
    [/^warning: no/, /^warning: assuming that the group attic has all nodes/],
  ],
  'a group that add_host fails to fill stays empty': [
    play('localhost', 'add_host: "name={{ answer }} groups=chosen"') + plays('chosen'),
    [],
    [/^warning: no/, /^error: this add_host/],
  ],
  'a localhost playbook runs on the node given as HOSTNAME': [
    plays('localhost'),
    ['reboot cp-2'],
    [],
    { variables: { HOSTNAME: 'cp-2' }, files: { 'hosts.ini': HOSTS } },
  ],
  'virtual machine IDs are matched to nodes through host variables': [
    play('cp-1', 'command: "qm {{ item }} {{ vm_id }}", loop: [shutdown, start], delegate_to: pve', 'proxmox_kvm: vmid=8 state=restarted'),
    ['shutdown cp-1', 'async start cp-1', 'async reboot cp-2'],
    [],
    { files: { 'hosts.ini': 'cp-1 vm_id=7\ncp-2 proxmox_vmid=8\npve' } },
  ],
  '--var defines the members of a group': [
    plays('attic'),
    ['reboot cp-2 worker-1'],
    [/^warning: no/],
    { variables: { 'groups.attic': 'cp-2,worker-1' } },
  ],
  'add_host replaces a derived group': [
    play('cp-2', 'add_host: name=cp-2 groups=first_master') + plays('first_master'),
    ['reboot cp-2'],
    [/^warning/],
  ],
  "chooses the inventory that lists the cluster's nodes": [
    plays('masters'),
    [MASTERS],
    [/^info: assuming the Ansible inventory inventories\/shop\/hosts/],
    { files: { 'inventories/lab/hosts': '[masters]\nlab-1', 'inventories/shop/hosts': HOSTS } },
  ],
  'warns if two inventories disagree': [
    plays('masters'),
    ['reboot cp-1'],
    [/^warning: assuming the Ansible inventory a.ini.* as b.ini does/],
    { files: { 'a.ini': '[masters]\ncp-1', 'b.ini': '[masters]\ncp-2' } },
  ],
  "chooses this cluster's file from a directory with the inventories of two clusters": [
    plays('masters'),
    [MASTERS],
    [/^info: assuming/],
    { files: { 'inventory/lab.ini': '[masters]\nlab-1', 'inventory/shop.ini': HOSTS } },
  ],
  'merges an inventory directory with hosts and groups in separate files': [
    plays('everything'),
    ['reboot cp-1'],
    [/nas is not part of the cluster/],
    {
      files: {
        'inventory/a.ini': '[masters]\ncp-1',
        'inventory/b.ini': '[disks]\nnas',
        'inventory/c.ini': '[everything:children]\nmasters\ndisks',
      },
    },
  ],
  'warns when another inventory replaces a missing one that the command names': [
    'ansible masters -i staging.ini -m reboot',
    [MASTERS],
    [/^warning: the Ansible inventory staging.ini is not in the repository; assuming the Ansible inventory prod.ini/],
    { file: 'run.sh', files: { 'prod.ini': HOSTS } },
  ],
  'uses the group variables of a sample inventory': [
    play('node', `${REBOOT}, when: wanted | default(false)`) + plays('master'),
    [WORKERS, MASTERS],
    [/^warning: .*group variables of inventory\/sample\/hosts.ini/],
    {
      files: {
        'inventory/sample/hosts.ini': '[master]\n10.0.0.1\n[node]\n10.0.0.2\n[everything:children]\nmaster\nnode',
        'inventory/sample/group_vars/everything.yml': 'wanted: true',
      },
    },
  ],
  'infers groups if the inventory has no hosts': [
    plays('masters'),
    [MASTERS],
    [/^warning: hosts.ini lists no node/],
    { files: { 'hosts.ini': '[masters]' } },
  ],
  'keeps the inventory of another cluster, with a warning': [
    plays('masters'),
    ['reboot lab-1'],
    [/^warning: hosts.ini lists no node/],
    { files: { 'hosts.ini': '[masters]\nlab-1' } },
  ],
  'infers groups if the inventory lists only hypervisors': [
    plays('k3s_servers', 'k3s_agents'),
    [MASTERS, WORKERS],
    [/^warning: hosts.ini lists no node of this cluster, so groups/],
    { files: { 'hosts.ini': '[hypervisors]\npve-1' } },
  ],
  'infers groups across imported playbooks': [
    '- import_playbook: a.yml\n- import_playbook: b.yml\n',
    [MASTERS, WORKERS],
    [/^warning: no/],
    { files: { 'a.yml': plays('pi_masters'), 'b.yml': plays('pi_nodes') } },
  ],
  'infers groups for a dynamic inventory, with a warning': [
    plays('masters'),
    [MASTERS],
    [/^warning: the dynamic/],
    { files: { 'hosts.yml': 'plugin: aws_ec2' } },
  ],
  'a partly dynamic inventory is an error': [
    plays('masters'),
    [MASTERS],
    [/^error: the dynamic/],
    { args: ['-i', 'all'], files: { 'all/cloud.yml': 'plugin: aws_ec2', 'all/static.ini': HOSTS } },
  ],
  'infers groups if a script names an inventory that is not in the repository': [
    'ansible masters -i generated.ini -m reboot',
    [MASTERS],
    [/^warning: the Ansible inventory generated.ini is not in the repository/],
    { file: 'run.sh' },
  ],
  'finds ansible.cfg in a parent directory of the playbook': [
    plays('masters'),
    [MASTERS],
    [],
    { file: 'ops/playbooks/os/site.yml', files: { 'ops/ansible.cfg': '[defaults]\ninventory = "./fleet" # ours', 'ops/fleet': HOSTS } },
  ],
  'a host variable can give the node name': [
    plays('all'),
    ['reboot cp-2 worker-1'],
    [],
    { files: { 'hosts.ini': 'beta k8s_node_name=cp-2\nworker_1' } },
  ],
  'does not report groups that are empty by design': [
    play('cp-1', 'group_by: { key: late }, when: false') + plays('late', 'calico_rr', 'masters'),
    [MASTERS],
    [],
    { files: { 'hosts.ini': HOSTS } },
  ],
};
for (const [name, [text, expected, patterns, options]] of Object.entries(CASES))
  test(name, () => {
    const { steps, problems } = readPlaybook(text, withoutHosts(options));
    const messages = problems.map(({ severity, message }) => `${severity}: ${message}`);
    assert.equal(timeline(steps), expected);
    assert.is(messages.length, patterns.length, messages.join('\n'));
    for (const [index, pattern] of patterns.entries()) assert.match(messages[index], pattern);
  });

test.run();
