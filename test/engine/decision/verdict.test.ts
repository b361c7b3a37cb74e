import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { root } from '../../cli/premortem.js';
import { inventoryText, planText } from '../../properties/verdicts/spellings.js';
import { app, DATA, drainable, drainCommand, filesOf, json, lintDrain, run } from './cluster.js';
import { long } from '../../long.js';

const test = suite('decision: verdicts');

const outcomeOf = ({ status, verdict }) => `${status} ${verdict.code}`;
const messagesOf = ({ findings }, rule) => findings.filter((one) => one.rule === rule).map(({ message }) => message);

long(test)('lint and waves give the same code and headline', () => {
  const headlines = {
    'NO IMPACT PREDICTED': app('shop/web', [1, 2]),
    'REVIEW FIRST': app('shop/web', [1]),
    INCOMPLETE: app('shop/web', [1, 2], { spec: { schedulerName: 'volcano' } }),
    'DO NOT START': app('shop/web', [1, 1]),
  };
  for (const [headline, web] of Object.entries(headlines))
    for (const args of [
      ['lint', '--run', drainCommand('worker-1')],
      ['waves', 'worker-1'],
    ]) {
      assert.is(json(filesOf([web]), ...args).verdict.code, headline.toLowerCase().replaceAll(' ', '-'));
      assert.match(run(filesOf([web]), ...args).stdout, `\n${headline}: `);
    }
});

test('an invalid plan or configuration gives no verdict', () => {
  const files = { ...filesOf([]), 'plan.yaml': planText([{ action: 'wait', duration: '1m' }]) };
  for (const [file, text] of Object.entries({ 'plan.yaml': planText([{ action: 'dance' }]), 'premortem.yaml': 'failOnDoubt: 3' })) {
    const { status, verdict } = json({ ...files, [file]: text }, 'lint');
    assert.equal([status, verdict], [2, { code: 'no-verdict', reasons: [`${file} is invalid`] }]);
  }
});

test('a clean verdict states what the input did not have', () => {
  const nodes = [
    { name: 'cp', count: 3, roles: ['control-plane'] },
    { name: 'worker', count: 3 },
  ];
  const lint = (spec) => run({ 'cluster.yaml': inventoryText({ nodes, ...spec }) }, 'lint', '--run', drainCommand('worker-1')).stdout;
  const pods = [1, 2].map((number) => ({ name: `web-${number}`, node: `worker-${number}` }));
  assert.match(lint({}), /NO IMPACT PREDICTED[^]*The input has no workloads/);
  assert.match(
    lint({ workloads: [{ name: 'web', kind: 'Deployment', replicas: 2, pods }] }),
    /NO IMPACT PREDICTED[^]*has no PodDisruptionBudgets/,
  );
});

test('an erased database is an error, and an erased store that may be a cache is a warning', () => {
  const lint = (image) => lintDrain(filesOf([app('shop/db', [1], { spec: { containers: [{ name: 'main', image }] } })]), 'worker-1');
  assert.equal(['postgres:16', 'redis:7'].map(lint).map(outcomeOf), ['1 do-not-start', '1 review-first']);
});

long(test)('waves writes no script that loses data, until that loss is tolerated', () => {
  const files = filesOf([app('shop/db', [1], { spec: DATA })]);
  const refused = run(files, 'waves', '--emit', 'shell');
  assert.equal([refused.status, refused.stdout], [1, '']);
  assert.match(refused.stderr, /DO NOT START: shop\/db may lose[^]*--tolerate shop\/db=data-loss/);
  assert.is(outcomeOf(json(files, 'waves', '--tolerate', 'shop/db=data-loss')), '1 review-first');
});

long(test)('waves refuses the whole order if a database is erased, as it does for a gap of seconds', () => {
  const database = app('shop/db', [1], { spec: { containers: [{ name: 'main', image: 'postgres:16' }] } });
  for (const harmed of [database, app('shop/web', [1, 1])]) assert.is(outcomeOf(json(filesOf([harmed]), 'waves')), '1 do-not-start');
});

test('a plan with several drains has the harms of each', () => {
  const files = filesOf([app('shop/db', [1, 3], { kind: 'StatefulSet', spec: DATA })]);
  assert.is(lintDrain(files, 'worker-1', '--run', drainCommand('worker-2')).timelines[0].decision.result, 'data loss');
});

long(test)('a blocked drain does not hide the loss on its node', () => {
  const bare = app('shop/debug', [1], { kind: 'Pod', service: false });
  for (const apps of [[bare, app('shop/db', [1], { spec: DATA })], [app('shop/db', [1], { spec: DATA, budget: { minAvailable: 1 } })]]) {
    assert.match(drainable(filesOf(apps), 'worker-1').harms[0].message, 'once the drain is unblocked, shop/db may lose');
    assert.match(lintDrain(filesOf(apps), 'worker-1').verdict.reasons[0], 'once the drain is unblocked, shop/db may lose');
    assert.is(drainable(filesOf(apps), 'worker-1', '--tolerate', 'shop/db=any,data-loss').result, 'blocked');
  }
  assert.equal(messagesOf(lintDrain(filesOf([bare]), 'worker-1'), 'drain/harm-behind-block'), []);
});

long(test)('a blocked drain does not hide later steps, whose own budgets still apply', () => {
  const apps = [
    app('shop/stuck', [1, 3], { budget: { maxUnavailable: 0 } }),
    app('shop/paced', [2, 2], { budget: { maxUnavailable: 1 } }),
    app('shop/single', [2]),
  ];
  const report = lintDrain(filesOf(apps), 'worker-1', '--run', drainCommand('worker-2'));
  assert.match(
    messagesOf(report, 'drain/harm-behind-block').join(),
    /^once the drain is unblocked, shop\/single is unreachable for about \w+$/,
  );
});

const incident = (file) => readFileSync(join(root, 'examples/master-reboot', file), 'utf8');
const REBOOT = { action: 'reboot', node: 'master-3', mode: 'graceful', duration: '3m', gate: ['node-ready', 'etcd-healthy'] };
const lintIncident = (plan, inventory = incident('inventory.yaml'), ...args) =>
  json({ 'plan.yaml': plan, 'inventory.yaml': inventory }, 'lint', ...args);

long(test)('a declared graceful stop is a condition, with its hazards, however it is declared', () => {
  const { mode, ...undeclared } = REBOOT;
  const plans = [
    planText([REBOOT]),
    planText([undeclared]).replace('"steps"', '"defaults": { "mode": "graceful" }, "steps"'),
    planText([{ action: 'run', node: 'master-3', command: 'systemctl reboot', mode }]),
    planText([{ action: 'run', command: './flash.sh', affects: { nodes: ['master-3'] }, duration: '3m', mode }]),
  ];
  for (const plan of plans) {
    const report = lintIncident(plan);
    assert.is(outcomeOf(report), '1 start-only-if', plan);
    assert.match(report.verdict.reasons[0], 'kube-apiserver is stopped before each');
    for (const hazard of ['kubernetes#87615', 'Action On Service Down'])
      assert.match(messagesOf(report, 'input/assumed-graceful')[0], hazard);
  }
  assert.is(outcomeOf(lintIncident(plans[0], undefined, '--fail-on-doubt')), '1 start-only-if');
  assert.is(outcomeOf(lintIncident(plans[0], undefined, '--fail-on', 'error')), '0 start-only-if');
});

test('the condition goes away with a step that stops kube-apiserver, or with the hazards', () => {
  const stop = { action: 'run', node: 'master-3', command: './stop.sh', affects: { components: ['kube-apiserver'] }, mode: 'graceful' };
  const cured = incident('inventory.yaml')
    .replaceAll('v1.18.6', 'v1.34.0')
    .replace(/(serviceDownAction:) \w+/, '$1 reset');
  const lint = (steps, inventory) => lintIncident(planText(steps), inventory, '--fail-on-doubt');
  for (const report of [lint([stop, REBOOT], undefined), lint([REBOOT], cured)])
    assert.equal([report.status, report.findings.filter(({ conditions }) => conditions)], [0, []]);
});

test('the verdict names a long outage of the ingress before an internal outage, and an annotation last', () => {
  const probed = (initialDelaySeconds: number) => ({
    containers: [{ name: 'main', image: 'app:1', readinessProbe: { exec: {}, initialDelaySeconds } }],
  });
  const ingress = app('z/ingress', [1], { spec: probed(900) });
  ingress.at(-1).spec.type = 'LoadBalancer';
  const annotated = app('a/annotated', [1, 2], { podAnnotations: { 'karpenter.sh/do-not-disrupt': 'true' } });
  const files = filesOf([annotated, app('b/internal', [1], { spec: probed(1200) }), ingress], { severity: { 'outage/*': 'warning' } });
  const names = lintDrain(files, 'worker-1').verdict.reasons.map((reason: string) => /\b[abz]\/[a-z]+/.exec(reason)?.[0]);
  assert.equal([...new Set(names)], ['z/ingress', 'b/internal', 'a/annotated']);
});

test.run();
