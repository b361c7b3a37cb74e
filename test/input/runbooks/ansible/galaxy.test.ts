import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { readPlaybook, timeline } from './helpers.js';

const K3S = '[server]\ncp-1\ncp-2\n[agent]\nworker-1\nworker-2\n[all:vars]\nk3s_version=v1.34.3+k3s1';

function read(text, hosts, options = {}) {
  const { steps, problems } = readPlaybook(text, { ...options, files: { 'hosts.ini': hosts, ...options.files } });
  return {
    lines: timeline(steps).map((line) => line.replace(/^run curl .*_VERSION=(\S+) sh -/, 'install $1')),
    severities: problems.map(({ severity }) => severity),
  };
}

test('k3s.orchestration upgrades servers one at a time, and agents together', () => {
  const upgrade = (unit, nodes) => [`stop ${unit} ${nodes}`, `install v1.34.3+k3s1 ${nodes}`, `restart ${unit} ${nodes}`];
  const expected = { lines: [...upgrade('k3s', 'cp-1'), ...upgrade('k3s', 'cp-2'), ...upgrade('k3s-agent', 'worker-1 worker-2')] };
  assert.equal(read('- import_playbook: k3s.orchestration.upgrade', K3S), { ...expected, severities: ['info'] });
  assert.equal(read('ansible-playbook k3s.orchestration.upgrade', K3S, { file: 'run.sh' }).lines, expected.lines);
});

test('an installed collection takes precedence', () => {
  const files = { 'collections/ansible_collections/k3s/orchestration/playbooks/upgrade.yml': '- { hosts: cp-1, tasks: [reboot: {}] }' };
  assert.equal(read('- import_playbook: k3s.orchestration.upgrade', K3S, { files }), { lines: ['reboot cp-1'], severities: [] });
});

test('xanmanning.k3s restarts the primary node, then all others at once', () => {
  const hosts = 'worker-1\ncp-1 k3s_control_node=True\ncp-2 k3s_control_node=True\n[all:vars]\nk3s_release_version=v1.34.3+k3s1';
  const text = '- { hosts: all, roles: [xanmanning.k3s] }';
  assert.equal(read(text, hosts).lines, [
    'install v1.34.3+k3s1 worker-1 cp-1 cp-2',
    'restart k3s cp-1',
    'restart k3s worker-1 cp-2',
    'node-ready',
  ]);
  assert.is(read(text, hosts, { variables: { k3s_build_cluster: 'false' } }).lines.at(-1), 'restart k3s worker-1 cp-2');
  assert.equal(read(text, hosts, { variables: { k3s_state: 'uninstalled' } }), { lines: [], severities: ['error'] });
});

test('lablabs.rke2 restarts servers, then agents, one at a time', () => {
  const text = '- { hosts: all, vars: { rke2_version: v1.34.3+rke2r1, rke2_drain_node_during_upgrade: true }, roles: [lablabs.rke2] }';
  const cycle = (node, unit) => [`cordon ${node}`, `drain ${node}`, `restart ${unit} ${node}`, 'node-ready', `uncordon ${node}`];
  assert.equal(read(text, '[workers]\nworker-1\n[masters]\ncp-1').lines, [
    'install v1.34.3+rke2r1 worker-1 cp-1',
    ...cycle('cp-1', 'rke2-server'),
    ...cycle('worker-1', 'rke2-agent'),
  ]);
});

test("models Kubespray's upgrade when its submodule is not checked out", () => {
  const hosts = '[kube-master]\ncp-1\ncp-2\n[etcd]\ncp-1\n[kube-node]\ncp-1\nworker-1';
  const { lines, severities } = read('- import_playbook: vendor/kubespray/upgrade-cluster.yml', hosts, {
    variables: { kube_version: 'v1.34.3' },
  });
  assert.equal(
    lines.filter((line) => /^drain|kubeadm/.test(line)),
    ['drain cp-1', 'run kubeadm upgrade apply -y v1.34.3 cp-1', 'drain cp-2', 'run kubeadm upgrade node cp-2', 'drain worker-1'],
  );
  assert.ok(severities.includes('warning'));
  assert.equal(read('- import_playbook: vendor/kubespray/reset.yml', hosts).severities, ['error']);
});

test.run();
