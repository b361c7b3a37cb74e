/** Edits of a plan and patches of a cluster come from one catalogue, and are judged by one comparison. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { isWorse } from '../../src/advice/compare.js';
import { app, DATA, filesOf, lintDrain, run } from '../engine/decision/cluster.js';
import { fix, PROBE, SLEEP, server } from './patches/cluster.js';
import { long } from '../long.js';

const test = suite('one source of advice');

const REBOOT = `apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: reboot }
spec:
  steps:
    - { id: reboot, action: reboot, nodes: [worker-1], duration: 3m }
`;
const rebootOf = (spec) => ({ ...filesOf([app('shop/web', [1, 2]), app('shop/db', [1], { spec })]), 'plan.yaml': REBOOT });

test('a harm is worse if any one of its measures is', () => {
  const known = { result: 'downtime', isPossible: true, lasts: 90_000, total: 90 };
  const changes = [{ result: 'blocked' }, { isPossible: false }, { lasts: 131_000, total: 1 }, { lasts: null }, { lasts: 1, total: 101 }];
  for (const change of changes) assert.ok(isWorse({ ...known, ...change }, known), JSON.stringify(change));
  const slightly = { ...known, lasts: 129_000, total: 99 };
  assert.equal([isWorse(slightly, known), isWorse(slightly, known, 'exact'), isWorse(known, known, 'exact')], [false, true, false]);
});

long(test)('fix names the data that a new drain may delete', () => {
  const fixed = (spec) => run(rebootOf(spec), 'fix', 'cluster.json', 'plan.yaml').stdout;
  const addsDrain = /^\+.*action: drain/m;
  assert.match(fixed(undefined), addsDrain);
  const risky = fixed(DATA);
  assert.match(risky, addsDrain);
  assert.match(risky, /drain each node first\. Caveat: with --delete-emptydir-data,[^.]*shop\/db may lose/);
  assert.match(risky, /^Not edited, because data would be lost:[^]*Then shop\/db may lose/m);
  assert.not.match(risky, 'deleteEmptydirData');
});

test('SARIF has no fix that may lose data', () => {
  const results = (spec) => JSON.parse(run(rebootOf(spec), 'lint', 'cluster.json', 'plan.yaml', '-f', 'sarif').stdout).runs[0].results;
  const fixes = (spec) => JSON.stringify(results(spec).map((result) => result.fixes));
  assert.match(fixes(undefined), 'action: drain');
  assert.not.match(fixes(DATA), 'action: drain');
  assert.match(JSON.stringify(results(DATA)), '(may lose data)');
});

for (const [nodes, budget, patched, advised] of [
  [[1], undefined, /scale to 2.*add a PodDisruptionBudget/, /^configure at least two replicas and a PodDisruptionBudget/],
  [[1], { minAvailable: 1 }, /^scale to 2 replicas$/, /^scale shop\/web to 2 before/],
  [[1], { maxUnavailable: 0 }, /scale to 2.*relax.*maxUnavailable 1/, /^scale shop\/web to 2 and relax.*maxUnavailable 1/],
  [[1, 2], { minAvailable: '100%' }, /^relax.*maxUnavailable 1/, /^relax.*maxUnavailable 1/],
  [[1, 1], undefined, /^add a PodDisruptionBudget/, /^add a PodDisruptionBudget/],
])
  test(`lint and fix agree on ${nodes.length} replicas with the budget ${JSON.stringify(budget)}`, () => {
    const files = filesOf([server('shop/web', nodes, { budget, container: { ...PROBE, ...SLEEP } })]);
    assert.match(fix(files, 'worker-1').changes[0].summary.join(), patched);
    const { counterfactuals } = lintDrain(files, 'worker-1').timelines[0];
    assert.ok(counterfactuals.some(({ helps, change }) => helps && advised.test(change)));
  });

test.run();
