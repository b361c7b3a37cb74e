import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { deployment, lintScript, node, workers } from './cli-lint.js';
import { type Json, object } from './helpers.js';
import { long } from '../../long.js';

const test = suite('the controller of a step');

const K3S = 'v1.33.6+k3s1';
const SERVER = { 'node-role.kubernetes.io/control-plane': 'true' };
const PLAN = {
  apiVersion: 'upgrade.cattle.io/v1',
  kind: 'Plan',
  metadata: { name: 'agents', namespace: 'db' },
  spec: {
    version: 'v1.33.7+k3s1',
    cordon: true,
    nodeSelector: { matchExpressions: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'DoesNotExist' }] },
    upgrade: { image: 'rancher/k3s-upgrade' },
  },
};
const APPLY = `kubectl apply -f - <<END\n${JSON.stringify(PLAN)}\nEND`;
const scale = (replicas: number): string => `kubectl -n db scale deployment/system-upgrade-controller --replicas=${replicas}`;

const k3s = (hosts: readonly (string | undefined)[], labels: Json = {}): Json[] => [
  node('cp', { labels: SERVER, version: K3S, spec: { unschedulable: hosts.includes(undefined) } }),
  node('spare', { version: K3S, spec: { unschedulable: true } }),
  ...workers(() => ({ version: K3S, labels })),
  ...deployment('system-upgrade-controller', hosts, {
    spec: { nodeSelector: SERVER, tolerations: [{ key: 'node-role.kubernetes.io/control-plane', operator: 'Exists' }] },
  }),
];

const findingOf = (items: readonly Json[], script: string, version?: string): string =>
  /^.* plan\/controller-cannot-act .*/m.exec(lintScript(items, script, version).lines)?.[0] ?? '';

test('a Plan needs system-upgrade-controller, as the earlier steps have left it', () => {
  const severityOf = (items: readonly Json[], ...lines: string[]): string =>
    findingOf(items, [...lines, APPLY].join('\n'), K3S).split(' ')[0]!;
  assert.is(severityOf(k3s(['cp'])), '');
  assert.is(severityOf(k3s([undefined])), 'error');
  assert.is(severityOf(k3s([undefined]), 'kubectl uncordon cp'), '');
  assert.is(severityOf(k3s([undefined]), 'kubectl uncordon spare'), 'error');
  assert.is(severityOf(k3s([undefined]), './repair'), 'warning');
  assert.is(severityOf(k3s([])), 'error');
  assert.is(severityOf(k3s([]), scale(1)), '');
  assert.is(severityOf(k3s(['cp']), scale(0)), 'error');
  assert.is(severityOf(k3s(['cp']), 'kubectl drain cp --ignore-daemonsets'), 'error');
});

test('a node on which a Plan is disabled is reported', () => {
  assert.match(lintScript(k3s(['cp'], { 'plan.upgrade.cattle.io/agents': 'disabled' }), APPLY, K3S).lines, /skips n1, n2 and n3/);
});

long(test)('Karpenter and the Machine Config Operator must be Ready if the input shows them', () => {
  for (const [name, labels, command] of [
    ['karpenter', { 'karpenter.sh/nodepool': 'main' }, 'kubectl delete node n1'],
    ['machine-config-controller', { 'node-role.kubernetes.io/worker': '' }, 'oc adm reboot-machine-config-pool mcp/worker'],
  ] as const) {
    const findingWith = (...items: Json[]): string => findingOf([...workers(() => ({ labels })), ...items], command);
    assert.match(findingWith(...deployment(name, [undefined])), `db/${name}, which has no Ready pod`);
    assert.equal([findingWith(...deployment(name, ['n3'])), findingWith()], ['', '']);
  }
});

test('a reboot of a paused MachineConfigPool does not pass', () => {
  const pool = object('machineconfiguration.openshift.io/v1', 'MachineConfigPool', 'worker', { spec: { paused: true } });
  assert.match(lintScript([...workers(), pool], 'oc adm reboot-machine-config-pool mcp/worker').lines, /^warning .* worker pool is paused/);
});

test('Cluster API replaces no machine of a paused Cluster or MachineDeployment', () => {
  const patch = `kubectl patch machinedeployment md-0 --type merge -p '{"spec":{"template":{"spec":{"version":"v1.33.7"}}}}'`;
  const findingWith = (kind: string, rest: Json): string =>
    findingOf([...workers(), object('cluster.x-k8s.io/v1beta1', kind, 'prod', rest)], patch);
  const annotated = { metadata: { name: 'md-0', namespace: 'db', annotations: { 'cluster.x-k8s.io/paused': '' } } };
  assert.match(findingWith('Cluster', { spec: { paused: true } }), 'Cluster db/prod is paused');
  assert.match(findingWith('MachineDeployment', annotated), 'MachineDeployment db/md-0 is paused');
  assert.is(findingWith('Cluster', { spec: { paused: false } }), '');
});

test('kured reboots no node while its lock is held', () => {
  const template = {
    metadata: { labels: { app: 'kured' } },
    spec: { containers: [{ name: 'kured', image: 'ghcr.io/kubereboot/kured:1.20.0' }] },
  };
  const cluster = (lock: string): Json[] => [
    ...workers(),
    object('apps/v1', 'DaemonSet', 'kured', {
      metadata: { name: 'kured', namespace: 'db', annotations: { 'weave.works/kured-node-lock': lock } },
      spec: { template },
    }),
  ];
  const request = 'ssh n1 sudo touch /var/run/reboot-required';
  const held = cluster('{"nodeID":"manual"}');
  assert.match(findingOf(held, request), 'its lock is held');
  assert.is(findingOf(held, `kubectl -n db annotate ds kured weave.works/kured-node-lock-\n${request}`), '');
  const lockOf = (year: number): Json[] => cluster(`{"nodeID":"n2","created":"${year}-01-01T00:00:00Z","TTL":1800000000000}`);
  assert.is(findingOf(lockOf(2020), request), '');
  assert.match(findingOf(lockOf(2099), request), 'its lock is held');
  assert.is(findingOf(cluster('{"maxOwners":2,"locks":[{"nodeID":"n2"}]}'), request), '');
});

test.run();
