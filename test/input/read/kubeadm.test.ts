/** The commands of kubeadm's upgrade guide are read as steps. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf } from '../../../src/model/plan.js';
import { pairOf } from '../../engine/simulate/small.js';

const test = suite('read/plan: kubeadm');
const read = (...steps: readonly Record<string, unknown>[]) =>
  actionsOf(pairOf({ steps }).plan.steps).map(({ action, component, to, nodes }) => [action, component, to, nodes?.names.join()]);
const run = (command: string, node?: string) => ({ action: 'run', command, ...(node && { node }), duration: '5m' });

test('kubeadm upgrade apply and kubeadm upgrade node upgrade the control plane on their hosts to the applied version', () => {
  assert.equal(
    read(
      run('sudo kubeadm upgrade apply v1.31.4 -y', 'cp-1'),
      run('kubeadm upgrade node', 'cp-2'),
      run('kubeadm upgrade node', 'worker-1'),
    ),
    [
      ['upgrade', 'control-plane', 'v1.31.4', 'cp-1'],
      ['upgrade', 'control-plane', 'v1.31.4', 'cp-2'],
      ['run', undefined, undefined, 'worker-1'],
    ],
  );
  assert.equal(read(run('ssh root@cp-2 sudo kubeadm upgrade apply v1.31.4 -y')), [['upgrade', 'control-plane', 'v1.31.4', 'cp-2']]);
  assert.equal(read(run('kubeadm upgrade apply --yes 1.31.4')), [['upgrade', 'control-plane', '1.31.4', 'cp-1']], 'the first one');
  const rolled = read({ each: { role: 'control-plane' }, steps: [run('kubeadm upgrade node')] });
  assert.equal(rolled, [['upgrade', 'control-plane', undefined, undefined]]);
});

test('installing and restarting the kubelet is an upgrade step, and commands that do anything else stay run steps', () => {
  const kubelet =
    "apt-mark unhold kubelet && apt-get update && sudo apt-get install -y kubelet='1.31.4-1.1' kubectl && systemctl daemon-reload && systemctl restart kubelet";
  assert.equal(read(run(kubelet, 'worker-1')), [['upgrade', 'kubelet', 'v1.31.4', 'worker-1']]);
  assert.equal(read(run(`kubeadm upgrade node\n${kubelet}`, 'worker-1')), [['upgrade', 'kubelet', 'v1.31.4', 'worker-1']]);
  assert.equal(read(run(`kubeadm upgrade apply v1.31.4 -y && ${kubelet}`, 'cp-1')), [['upgrade', 'kubernetes', 'v1.31.4', 'cp-1']]);
  for (const command of [
    'kubeadm upgrade plan',
    'kubeadm upgrade apply v1.31.4 --dry-run',
    'kubeadm upgrade apply v1.31.4 -y && reboot',
    'apt-get install -y kubelet=1.31.4-1.1',
    'apt-get install -y kubelet=1.31.4-1.1 containerd.io && systemctl restart kubelet',
  ])
    assert.is(read(run(command, 'cp-1'))[0]![0], 'run', command);
});

test.run();
