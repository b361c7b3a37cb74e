import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { NO_BUDGETS } from '../../input/read/no-budgets.js';
import { app, drainable, type Files, filesOf, gateDrain, json, run, snapshotOf } from './cluster.js';
import { long } from '../../long.js';

const test = suite('decision: unknown');

const WEB = app('shop/web', [1, 2]);
const resultsOf = (files: Files) =>
  json(files, 'drainable', 'cluster.json')
    .nodes.map(({ name, result }) => `${name} ${result}`)
    .sort();
const all = (result: string) => [1, 2, 3, 4].map((number) => `worker-${number} ${result}`);
const listOf = (items: object[], metadata = {}) => ({
  'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', metadata, items }),
});
const itemsOf = (...apps: object[][]) => JSON.parse(snapshotOf(apps)).items;

for (const [field, spec] of Object.entries({
  resourceClaims: { resourceClaims: [{ name: 'gpu' }] },
  schedulingGates: { schedulingGates: [{ name: 'quota' }] },
  'schedulerName volcano': { schedulerName: 'volcano' },
}))
  test(`${field} makes only the nodes of its workload unknown`, () => {
    const files = filesOf([app('shop/web', [1, 2], { spec })]);
    assert.equal(resultsOf(files), ['worker-1 unknown', 'worker-2 unknown', 'worker-3 safe', 'worker-4 safe']);
    assert.match(drainable(files, 'worker-1').harms[0].message, `${field} is not simulated, so pods of shop/web may stay Pending`);
  });

test('an unknown node fails with its reason in every format, until the doubt is accepted', () => {
  const apps = [app('shop/web', [1, 2], { spec: { resourceClaims: [{ name: 'gpu' }] } })];
  const files = filesOf(apps);
  for (const format of ['pretty', 'json', 'markdown']) {
    const { status, stdout } = run(files, 'drainable', 'worker-1', 'cluster.json', '-f', format);
    assert.equal([status, /unknown[^]*resourceClaims is not simulated/.test(stdout)], [1, true], stdout);
  }
  const ignored = filesOf(apps, { ignores: [{ rule: 'input/ignored', reason: 'every node has a GPU' }] });
  assert.equal([drainable(ignored, 'worker-1').status, drainable(files, 'worker-1', '--tolerate', 'shop/web=any').status], [0, 0]);
  assert.equal([gateDrain(files, 'worker-1').status, gateDrain(files, 'worker-3').status], [1, 0]);
});

long(test)('every node is unknown if objects may be missing', () => {
  const items = itemsOf(WEB);
  const inputs = {
    'only kube-system': listOf(itemsOf()),
    'only an application': listOf(items.filter(({ metadata }) => metadata.namespace !== 'kube-system')),
    'the first page': listOf(items, { continue: 'abc' }),
    'a workload without its pods': listOf(
      itemsOf(WEB, app('shop/api', [1, 2])).filter(({ kind, metadata }) => kind !== 'Pod' || !metadata.name.startsWith('api')),
    ),
    'forbidden budgets': { 'cluster.json': snapshotOf([WEB], { 'poddisruptionbudgets.policy': 'forbidden' }) },
  };
  for (const [what, files] of Object.entries(inputs)) {
    assert.equal(
      resultsOf(files).filter((row) => row.endsWith('safe')),
      [],
      what,
    );
    assert.is(drainable(files, 'worker-4').status, 1, what);
  }
  assert.equal(resultsOf(listOf(items)), all('safe'));
});

test('a List without a budget makes each node unknown that has a pod to evict, until a list of budgets is added', () => {
  const files = listOf(itemsOf(WEB).filter(({ kind }) => kind !== 'PodDisruptionBudget'));
  assert.equal(resultsOf(files), all('unknown'));
  assert.equal(resultsOf({ 'cluster.json': `${files['cluster.json']}\n${NO_BUDGETS}` }), all('safe'));
});

long(test)('waves neither passes nor emits an order that contains an unknown, unless that is accepted', () => {
  const files = listOf(itemsOf());
  const { status, stdout } = run(files, 'waves', 'cluster.json');
  assert.equal([status, stdout.includes('passes lint'), /Unknown: the dump has pods of only[^]*INCOMPLETE/.test(stdout)], [1, false, true]);
  const answer = json(files, 'waves', 'cluster.json');
  assert.equal([answer.result, answer.complete, answer.unknown.length], ['unknown', false, 1]);
  const emitted = [[], ['--fail-on', 'never']].map((args) => run(files, 'waves', 'cluster.json', '--emit', 'plan', ...args));
  assert.equal(
    emitted.map((one) => [one.status, one.stdout.includes('ChangePlan')]),
    [
      [1, false],
      [0, true],
    ],
  );
});

test('upgradable is unknown for a partial dump, and an ignore accepts that as elsewhere', () => {
  const files = listOf(itemsOf());
  const outcomeOf = (more: Files) => {
    const { status, upgrade } = json({ ...files, ...more }, 'upgradable', '1.35', 'cluster.json', '--from', '1.34.0');
    return [status, upgrade.result];
  };
  assert.equal(outcomeOf({}), [1, 'unknown']);
  assert.equal(outcomeOf({ 'premortem.yaml': 'ignores: [{ rule: input/ignored, reason: a new cluster }]' }), [0, 'safe']);
});

test.run();
