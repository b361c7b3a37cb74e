import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { check } from '../../src/check.js';
import { parseInput } from '../../src/input/read/parse.js';
import { fixesOf, fixSentence } from '../../src/report/findings/verified-fixes.js';
import { catalogueRules } from '../engine/judge/rules.js';
import { cluster, plan, workload } from './repair/fix-project.js';
import { long } from '../long.js';

const test = suite('advice: the second lint');

const DRAIN = '{ action: drain, node: w-1, flags: { ignoreDaemonsets: true } }';

/** The simulated fixes and the general advice that are printed for a rule. */
function adviceOn(inventory: string, step = DRAIN, rules = catalogueRules) {
  const files = [parseInput({ file: 'plan.yaml', text: plan(`\n    - ${step}`) }), parseInput({ file: 'cluster.json', text: inventory })];
  const { findings, timelines } = check(files, rules).report;
  return (rule: string) => {
    const finding = findings.find((one) => one.rule === `outage/${rule}`)!;
    return { fixes: fixesOf(finding, timelines[0]).map(fixSentence).join('\n'), general: finding.remediation!.replaceAll(/\s+/g, ' ') };
  };
}

test('a budget that would block the drain too is advised neither for the blocked drain nor for the outage', () => {
  const advice = adviceOn(cluster([workload('api', [1, 1], { budget: { minAvailable: 1 } }), workload('web', [1, 1])], 1));
  assert.not.match(advice('drain-blocked').fixes, 'add a PodDisruptionBudget');
  assert.is(advice('service-unreachable').fixes, '');
});

test('the same budget is verified where the pods can move', () => {
  const { fixes } = adviceOn(cluster([workload('web', [1, 1])]))('service-unreachable');
  assert.match(fixes, 'Fix (availability verified by simulation): add a PodDisruptionBudget for shop/web');
});

const SINGLE = cluster([workload('web', [1], { budget: { minAvailable: 1 } })]);

test('a fix that unblocks a drain and causes an outage names that outage', () => {
  assert.match(adviceOn(SINGLE)('drain-blocked').fixes, /^Fix \(trade-off\): relax .*but then shop\/web is unreachable for about/);
});

test('a new outage counts even if its rule was not selected', () => {
  const only = catalogueRules.filter(({ id }) => id === 'outage/drain-blocked');
  assert.match(adviceOn(SINGLE, DRAIN, only)('drain-blocked').fixes, /^Fix \(trade-off\)/);
});

test('general advice asks for a drain timeout only if the drain has none', () => {
  assert.match(adviceOn(SINGLE)('drain-blocked').general, 'Set a drain timeout');
  assert.not.match(
    adviceOn(SINGLE, '{ action: drain, node: w-1, flags: { timeout: 5m } }')('drain-blocked').general,
    'Set a drain timeout',
  );
});

long(test)('general advice asks for the DNS replicas and the spread that are missing', () => {
  function general(...nodes: string[]) {
    const inventory = JSON.parse(cluster());
    inventory.spec.dns = { provider: 'coredns', pods: nodes.map((node, index) => ({ name: `dns-${index}`, node })) };
    return adviceOn(JSON.stringify(inventory), '{ action: reboot, nodes: [w-1, w-2], batch: 2, mode: abrupt }')('dns-resolution').general;
  }
  assert.match(general('w-1'), /^Run at least two DNS replicas\. Spread/);
  assert.match(general('w-1', 'w-1'), /^Spread the DNS replicas/);
  assert.not.match(general('w-1', 'w-2'), /Run at least|Spread/);
});

test.run();
