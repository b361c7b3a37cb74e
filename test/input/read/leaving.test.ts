/** Commands that remove nodes, or stop static pods by moving their manifests. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { impactsOfKind, pairOf, simulateSmall } from '../../engine/simulate/small.js';
import { long } from '../../long.js';

const test = suite('read/plan: commands that remove nodes or stop components');
type Steps = readonly Record<string, unknown>[];
const spec = { etcd: { topology: 'stacked' } };
const workers = ['w-1', 'w-2'].map((name) => ({ name, labels: { 'kubernetes.io/arch': 'amd64' } }));
const read = (...steps: Steps) =>
  actionsOf(pairOf({ spec, workers, steps }).plan.steps).map(({ action, component, operation, nodes }) =>
    [action, component, operation, nodes?.names.join()].filter((word) => word !== undefined && word !== '').join(' '),
  );
const run = (command: string, node?: string) => ({ action: 'run', command, ...(node !== undefined && { node }) });

test('kubeadm reset removes a control-plane node and its etcd member, so deleting the Node afterwards changes nothing', () => {
  assert.equal(read(run('kubeadm reset -f', 'cp-3'), run('kubectl delete node cp-3')), ['etcd-member remove cp-3', 'remove cp-3', 'run']);
  assert.equal(read(run('kubeadm reset -f', 'w-1'), run('kubeadm join cp-1:6443 --token x', 'w-1')), ['remove w-1', 'add w-1']);
  assert.equal(
    read(run('kubeadm reset -f', 'w-1'), { action: 'drain', node: 'w-1' }),
    ['run w-1', 'drain w-1'],
    'the node is still needed',
  );
});

test('cleaning up a host that was reset changes nothing in the cluster', () => {
  const [reset, flush, reboot] = ['kubeadm reset -f', 'iptables -F', 'reboot'].map((command) => run(command, 'w-1'));
  const join = run('kubeadm join cp-1:6443 --token x', 'w-1');
  assert.equal(read(reset, flush, reboot, join, reboot), ['remove w-1', 'wait', 'wait', 'add w-1', 'reboot w-1']);
  assert.equal(read(run('kubectl delete node w-1'), reset, reboot), ['remove w-1', 'wait', 'wait']);
  assert.equal(read(run('kubectl delete node w-1'), reboot, reset), ['run', 'reboot w-1', 'remove w-1'], 'the kubelet registers again');
  assert.equal(read(reset, run('etcdctl member remove 1', 'w-1')), ['remove w-1', 'run w-1']);
  const steps = ['kubeadm reset -f', 'reboot', 'kubeadm join cp-1:6443'].map((command) => run(command));
  assert.equal(read({ each: { nodes: ['w-1', 'w-2'] }, steps }), ['remove', 'wait', 'add']);
});

test('an installer joins a host from which k3s was uninstalled', () => {
  const install = run('curl -sfL https://get.k3s.io | K3S_URL=https://cp-1:6443 sh -', 'w-1');
  assert.equal(read(run('k3s-agent-uninstall.sh', 'w-1'), install, install), ['remove w-1', 'add w-1', 'upgrade w-1']);
});

test('kubectl delete node removes a worker, but not a control-plane node', () => {
  assert.equal(read(run('kubectl delete node w-1 w-2')), ['remove w-1,w-2']);
  assert.equal(read({ each: { role: 'worker' }, steps: [run('kubectl delete node $NODE')] }), ['remove']);
  assert.equal(read(run('kubectl delete node -l kubernetes.io/arch=amd64')), ['remove']);
  assert.equal(read(run('kubectl delete node cp-1')), ['run']);
  assert.equal(read(run('kubectl delete node w-1'), { action: 'shutdown', node: 'w-1' }), ['run', 'shutdown w-1']);
});

long(test)('static pods stop when their manifests are moved away, and start when they are moved back', () => {
  const [away, back] = [run('mv /etc/kubernetes/manifests /root/off', 'cp-1'), run('mv /root/off /etc/kubernetes/manifests', 'cp-1')];
  assert.equal(read(away, back), [
    'restart kube-apiserver stop cp-1',
    'restart kube-controller-manager stop cp-1',
    'restart kube-scheduler stop cp-1',
    'restart etcd stop cp-1',
    'restart etcd start cp-1',
    'restart kube-controller-manager start cp-1',
    'restart kube-scheduler start cp-1',
    'restart kube-apiserver start cp-1',
  ]);
  assert.equal(read(run('mkdir -p /root/m && mv /etc/kubernetes/manifests/*.yaml /root/m/', 'cp-1')).length, 4);
  const everywhere = (command: string) => ({ action: 'run', command, nodes: { role: 'control-plane' } });
  const steps = [everywhere(away.command), { action: 'wait', duration: '15m' }, everywhere(back.command)];
  const [outage] = impactsOfKind(simulateSmall({ spec, steps }), 'api-unavailable').filter(({ fraction }) => fraction === 1);
  assert.ok(outage!.to! - outage!.from >= 15 * 60_000 && outage!.to! - outage!.from < 20 * 60_000);
});

test('components that a command stops and starts are down while it runs, or briefly if it has no slow part', () => {
  const affected = (command: string) => {
    const [step] = actionsOf(pairOf({ spec, workers, steps: [run(command, 'cp-1')] }).plan.steps);
    return [step!.affects?.components?.join(), step!.mode, step!.duration?.most];
  };
  assert.equal(affected('systemctl stop rke2-server && rke2 certificate rotate && systemctl start rke2-server'), [
    'rke2-server',
    'graceful',
    30_000,
  ]);
  assert.equal(affected('systemctl stop docker; rsync -a /var/lib/docker /data; systemctl start docker'), [
    'docker',
    'graceful',
    undefined,
  ]);
  assert.equal(affected("kubeadm certs renew all && crictl ps -q --name 'kube-apiserver|etcd' | xargs crictl stop"), [
    'kube-apiserver,etcd',
    'graceful',
    40_000,
  ]);
  assert.equal(affected('crictl ps'), [undefined, undefined, undefined]);
});

test('installing and starting a container runtime restarts it', () => {
  assert.equal(read(run('apt-get update && apt-get install -y containerd.io && systemctl restart containerd', 'w-1')), [
    'restart containerd w-1',
  ]);
  assert.equal(
    read(run('apt-get -y upgrade && systemctl restart containerd', 'w-1')),
    ['run w-1', 'restart containerd w-1'],
    'whatever else that brings',
  );
});

test('the reboot of a host that has been reset waits for nothing on that host, but still for the rest of the cluster', () => {
  const reboot = { action: 'reboot', node: 'w-1', gate: ['host-up', 'pods-ready'] };
  const steps = [run('kubeadm reset -f', 'w-1'), reboot, run('kubectl delete node w-1')];
  const { action, gates } = actionsOf(pairOf({ spec, workers, steps }).plan.steps)[1]!;
  assert.equal([action, gates], ['wait', ['pods-ready']]);
});

test.run();
