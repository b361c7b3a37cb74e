import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { budget, drain, lint, madeBy, NODES, nodes, pod, reboot, roll, run, suggestedGate } from './helpers.js';

const test = suite('CloudNativePG');

const cluster = (instances: number) => [
  ...nodes(),
  ...NODES.slice(0, instances).map((node, index) =>
    pod(`db-${index}`, node, { 'cnpg.io/cluster': 'db', role: index ? 'replica' : 'primary' }, madeBy('Cluster'), {
      terminationGracePeriodSeconds: 1800,
    }),
  ),
  budget('db-primary', { role: 'primary' }, { minAvailable: 1 }),
];

test('a single PostgreSQL instance blocks the drain; with two, the switchover finishes before the drain times out', () => {
  const { blocked, fixes } = lint(cluster(1), [drain('n1')], true);
  assert.is(blocked?.severity, 'error');
  assert.match(blocked!.remediation!, 'spec.instances');
  assert.not.match(fixes, 'relax');
  const twoInstances = lint(cluster(2), [{ ...drain('n1'), flags: { ignoreDaemonsets: true, timeout: '5m' } }]);
  assert.equal([twoInstances.blocked, twoInstances.outage('drain-failed')], [undefined, undefined]);
});

test('the drain of the PostgreSQL primary blocks if its replica is on a cordoned node', () => {
  assert.is(lint(cluster(2), [{ action: 'cordon', node: 'n2' }, drain('n1')]).blocked?.severity, 'error');
  assert.is(lint(cluster(2), [roll()]).data, undefined);
});

test('rolling reboots need a gate, so that the old primary catches up before the new one stops', () => {
  const { data } = lint(cluster(2), [reboot()]);
  assert.is(data?.severity, 'warning');
  assert.is(lint(cluster(2), [reboot({ gate: suggestedGate(data) })]).data, undefined);
});

test('a node maintenance window with reusePVC unblocks the drain of a single instance', () => {
  const blocks = (...commands: string[]) => lint(cluster(1), [...commands.map(run), drain('n1')]).blocked !== undefined;
  const open = 'kubectl cnpg maintenance set db -n db --reusePVC';
  assert.not.ok(blocks(open));
  assert.not.ok(blocks(`kubectl -n db patch cluster db --type merge -p '{"spec": {"nodeMaintenanceWindow": {"inProgress": true}}}'`));
  assert.ok(blocks('kubectl cnpg maintenance set db -n db'));
  assert.ok(blocks('kubectl cnpg maintenance set other -n db --reusePVC'));
  assert.ok(blocks(open, 'kubectl cnpg maintenance unset db -n db'));
});

test('does not advise uncordoning when deleting a node group cordons the nodes of all instances', () => {
  const grouped = [...nodes({ 'eks.amazonaws.com/nodegroup': 'a' }), ...cluster(2).slice(NODES.length)];
  const { blocked, fixes } = lint(grouped, [run('eksctl delete nodegroup --name a')], true);
  assert.match(blocked!.remediation!, 'schedulable node');
  assert.not.match(fixes, 'uncordon the nodes');
});

test.run();
