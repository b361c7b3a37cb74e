/** A rule that states a loss of data: its severity, and the tolerations that accept it. */
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { folderWith, premortem } from '../../cli/premortem.js';
import { long } from '../../long.js';

const document = (kind, spec) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'x' }, spec });

function severityOf(rule, cluster, step, allowance?) {
  const tolerate = allowance ? [{ workloads: ['shop/db'], reason: 'agreed', ...allowance }] : [];
  const { folder, remove } = folderWith({
    'cluster.json': JSON.stringify(cluster),
    'plan.json': JSON.stringify(document('ChangePlan', { steps: [step] })),
    'premortem.yaml': JSON.stringify({ tolerate }),
  });
  try {
    const { findings } = JSON.parse(premortem(['lint', 'plan.json', 'cluster.json', '-f', 'json'], { cwd: folder }).stdout);
    return findings.find((finding) => finding.rule === rule)?.severity;
  } finally {
    remove();
  }
}

const underTolerations = (rule, cluster, step) =>
  [undefined, { downtime: 'any' }, { dataLoss: true }].map((allowance) => severityOf(rule, cluster, step, allowance));

function database(volume, nodes, more = {}) {
  const pods = [...nodes].map((node, index) => ({ name: `db-${index}`, node }));
  const workloads = [{ name: 'db', namespace: 'shop', kind: 'StatefulSet', volumes: [volume], pods, ...more }];
  return document('ClusterInventory', { nodes: [{ name: 'a' }, { name: 'b' }], workloads });
}

long(test)('deleting every node with the data is an error, and only a toleration of data loss accepts it', () => {
  const of = (nodes) => underTolerations('workload/data-left-behind', database({ type: 'local' }, nodes), { action: 'remove', node: 'a' });
  assert.equal(of('a'), ['error', 'error', 'info']);
  assert.equal(of('ab'), ['warning', 'warning', 'info']);
});

test('a toleration of ephemeral data accepts a lost emptyDir, and no lost volume', () => {
  const ephemeral = { dataLoss: 'ephemeral' };
  const drain = { action: 'drain', node: 'a', flags: { deleteEmptydirData: true } };
  const ofEmptyDir = (allowance?) =>
    severityOf('outage/irreversible-loss', database({ name: 'data', type: 'emptyDir' }, 'a', { losesData: true }), drain, allowance);
  assert.equal([ofEmptyDir(), ofEmptyDir(ephemeral)], ['error', 'info']);
  assert.is(severityOf('workload/data-left-behind', database({ type: 'local' }, 'a'), { action: 'remove', node: 'a' }, ephemeral), 'error');
});

test('a hostPath that stays behind is a possible loss, unless it holds logs', () => {
  const rule = 'workload/begins-empty-elsewhere';
  const drain = { action: 'drain', node: 'a' };
  assert.equal(underTolerations(rule, database({ type: 'hostPath', name: 'data' }, 'a'), drain), ['warning', 'warning', 'info']);
  assert.is(severityOf(rule, database({ type: 'hostPath', name: 'logs' }, 'a'), drain), undefined);
});

test('a Talos upgrade that wipes every working replica of one volume is an error, and a loss of its workload', () => {
  const longhorn = (kind, name, rest) => ({
    apiVersion: 'longhorn.io/v1beta2',
    kind,
    metadata: { name, namespace: 'longhorn-system' },
    ...rest,
  });
  const replica = (volumeName, nodeID, failedAt = '') =>
    longhorn('Replica', `${volumeName}-${nodeID}`, { spec: { volumeName, nodeID, failedAt, diskPath: '/var/lib/longhorn' } });
  const status = { nodeInfo: { kubeletVersion: 'v1.30.1', osImage: 'Talos (v1.7.4)' } };
  const volumes = [{ name: 'data', persistentVolumeClaim: { claimName: 'files' } }];
  const spec = { nodeName: 'b', containers: [{ name: 'db', image: 'db:1' }], volumes };
  const cluster = (second) => ({
    apiVersion: 'v1',
    kind: 'List',
    items: [
      ...['a', 'b'].map((name) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name }, status })),
      { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'db', namespace: 'shop' }, spec, status: { phase: 'Running' } },
      longhorn('Volume', 'one', { status: { kubernetesStatus: { namespace: 'shop', pvcName: 'files' } } }),
      replica('one', 'a'),
      second,
    ],
  });
  const rule = 'node/upgrade-wipes-data';
  const upgrade = { action: 'run', command: 'talosctl upgrade -n a -i ghcr.io/siderolabs/installer:v1.7.6' };
  assert.equal(underTolerations(rule, cluster(replica('two', 'b')), upgrade), ['error', 'error', 'info']);
  assert.is(severityOf(rule, cluster(replica('one', 'b')), upgrade), 'warning');
  assert.is(severityOf(rule, cluster(replica('one', 'b', '2026-01-01T00:00:00Z')), upgrade), 'error');
});

test.run();
