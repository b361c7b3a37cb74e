/** How rules interpret the commands and names in plans. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { networkPluginOf } from '../../../src/engine/judge/facts/network-plugin.js';
import { hasTag } from '../../../src/model/effects.js';
import { parseCommand } from '../../../src/input/runbooks/commands/parse.js';
import type { ActionStep } from '../../../src/model/plan.js';

const isBackup = (command: string) => hasTag({ effects: parseCommand(command) }, 'backs-up-etcd');

const test = suite('what commands do');

test('saving an etcd snapshot is a backup, and restoring one is not', () => {
  for (const command of [
    'ETCDCTL_API=3 etcdctl --endpoints=https://127.0.0.1:2379 snapshot save /backup/etcd.db',
    'k3s etcd-snapshot save --name before',
    'rsync -a /var/lib/rancher/k3s/server/db backup:/k3s/',
    './etcd-backup.sh',
  ])
    assert.ok(isBackup(command), command);
  for (const command of [
    'etcdutl snapshot restore /backup/etcd.db',
    'kubectl get pods -n backup',
    './backup-grafana.sh',
    'cp -r /etc/kubernetes /root',
  ])
    assert.not(isBackup(command), command);
});

test('recognizes a network plugin by its workload, pods, component, manifest or command', () => {
  const of = (step: Partial<ActionStep>, running?: string) =>
    networkPluginOf(
      {
        kind: 'action',
        id: 'x',
        gates: [],
        at: { file: 'p', pointer: '' },
        action: 'run',
        effects: parseCommand(step.command ?? ''),
        ...step,
      },
      running,
    );
  assert.is(of({ action: 'rollout', workload: 'kube-system/DaemonSet/calico-node' }), 'calico');
  assert.is(of({ action: 'delete', pods: ['kube-system/DaemonSet/cilium'] }), 'cilium');
  assert.is(of({ action: 'apply', manifest: 'https://example.com/flannel/kube-flannel.yml' }), 'flannel');
  assert.is(of({ action: 'upgrade', component: 'cni' }, 'antrea'), 'antrea');
  assert.is(of({ command: 'helm upgrade cilium cilium/cilium -n kube-system' }), 'cilium');
  for (const other of [
    { command: 'kubectl -n kube-system get pods -l k8s-app=cilium' },
    { action: 'rollout', workload: 'kube-system/Deployment/cilium-operator' },
    { action: 'apply', manifest: 'calico/shop.yaml' },
    { action: 'drain' },
  ] as const)
    assert.is(of(other), '', JSON.stringify(other));
});

test.run();
