/** A command returns when the real one does, and a wait protects only if it blocks. `npm run lab -- plans` runs such scripts for real. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, filesOf, json, run } from '../../engine/decision/cluster.js';
import { collected } from './applies.js';
import { long } from '../../long.js';

const test = suite('edits/waits');

const container = {
  name: 'main',
  image: 'app:1',
  readinessProbe: { httpGet: { port: 80 } },
  lifecycle: { preStop: { sleep: { seconds: 2 } } },
};
const web = (workers = [1], options = {}) =>
  app('shop/web', workers, { spec: { containers: [container] }, labels: { 'app.kubernetes.io/instance': 'web' }, ...options });

const K = 'kubectl -n shop';
const CORDON = 'kubectl cordon worker-1';
const DRAIN = `${drainCommand('worker-1')}\nkubectl uncordon worker-1`;
const RESTART = `${K} rollout restart deploy/web`;
const STATUS = `${K} rollout status deploy/web`;
const AVAILABLE = `${K} wait --for=condition=Available deploy/web --timeout=10m`;
const PAUSE = `${K} rollout pause deploy/web`;
const RESUME = `${K} rollout resume deploy/web`;
const UNDO = `${K} rollout undo deploy/web`;
const SET = `${K} set resources deploy/web --requests=cpu=300m`;

const script = (...lines) => ({ 'plan.sh': ['#!/bin/bash', 'set -e', ...lines, ''].join('\n') });
const changePlan = (...steps) => ({
  'plan.yaml': JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ChangePlan', metadata: { name: 'p' }, spec: { steps } }),
});
const commands = (...lines) => lines.flatMap((line) => line.split('\n')).map((command) => ({ action: 'run', command }));

/** The verdict and the findings. The first file is the plan. */
function judged(files, apps = [web()]) {
  const { verdict, findings } = json({ ...filesOf(apps), ...files }, 'lint', Object.keys(files)[0], 'cluster.json', '--no-mitigations');
  return [verdict.code, ...findings.filter(({ severity }) => severity !== 'info').map(({ rule, message }) => `${rule}: ${message}`)].join(
    '\n',
  );
}
const expect = (text, pattern) => assert.match(text, pattern, text);
const PASSES = /^no-impact-predicted$/;
const LOSES = /outage\/service-unreachable: .*all connections to shop\/web/;
const DOUBT = /input\/plan/;

const CHANGES = {
  'rollout restart': RESTART,
  'a restart of all Deployments': `${K} rollout restart deploy`,
  'set image': `${K} set image deploy/web main=app:2`,
  'set resources': SET,
  scale: `${K} scale deploy/web --replicas=2`,
  patch: `${K} patch deploy/web -p '{"spec":{"replicas":2}}'`,
};

for (const [name, change] of Object.entries(CHANGES))
  test(`${name} protects a single pod only with a wait`, () => {
    expect(judged(script(CORDON, change, STATUS, DRAIN)), PASSES);
    expect(judged(script(CORDON, change, DRAIN)), LOSES);
  });

long(test)('Helm waits only with --wait', () => {
  const upgrade = 'helm -n shop upgrade web repo/web';
  expect(judged(script(CORDON, upgrade, DRAIN)), LOSES);
  assert.not.match(judged(script(CORDON, `${upgrade} --wait`, DRAIN)), LOSES);
  assert.not.match(judged(script(CORDON, upgrade, STATUS, DRAIN)), LOSES);
});

long(test)('the update of a managed add-on protects only with its wait', () => {
  const apps = [web()];
  apps[0][0].metadata.labels = { 'eks.amazonaws.com/component': 'web' };
  const loses = (...lines) => LOSES.test(judged(script(CORDON, ...lines, DRAIN), apps));
  const update = 'aws eks update-addon --cluster-name a --addon-name web';
  const wait = (name) => `aws eks wait addon-active --cluster-name a --addon-name ${name}`;
  const eksctl = 'eksctl update addon --cluster a --name web';
  assert.equal([loses(update), loses(update, wait('vpc-cni')), loses(eksctl)], [true, true, true]);
  assert.equal([loses(update, wait('web')), loses(`${eksctl} --wait`)], [false, false]);
});

const HOLDING = [
  AVAILABLE,
  `${K} wait --for=condition=Ready pod -l app=web`,
  `${K} wait '--for=jsonpath={.status.readyReplicas}=1' deploy/web`,
  `until [ "$(${K} get deploy web -o 'jsonpath={.status.readyReplicas}')" = 1 ]; do sleep 1; done`,
];

for (const wait of HOLDING) test(`the old pod satisfies ${wait}`, () => expect(judged(script(CORDON, RESTART, wait, DRAIN)), LOSES));

test('a wait for Available or for ready replicas blocks after a scale-up', () => {
  for (const wait of [AVAILABLE, `${K} wait '--for=jsonpath={.status.readyReplicas}=2' deploy/web`])
    expect(judged(script(CORDON, CHANGES.scale, wait, DRAIN)), PASSES);
});

test('a rollout step waits, and a command in a run step does not', () => {
  const around = (...steps) => changePlan(...commands(CORDON), ...steps, ...commands(DRAIN));
  const rollout = { action: 'rollout', workload: 'shop/Deployment/web' };
  expect(judged(around(rollout)), PASSES);
  expect(judged(around(...commands(RESTART))), LOSES);
  expect(judged(around({ ...commands(RESTART)[0], gate: 'pods-ready' })), PASSES);
});

test('the script of a plan waits for the rollout that its gate waits for', () => {
  const files = { ...filesOf([web()]), ...changePlan({ ...commands(RESTART)[0], gate: 'pods-ready' }) };
  expect(run(files, 'fix', 'plan.yaml', 'cluster.json', '--emit', 'shell').stdout, /rollout status deployment\/web/);
});

long(test)('the advice for a missing wait makes the script pass', () => {
  for (const lines of [[RESTART], [RESTART, AVAILABLE], [SET]]) {
    const files = { ...filesOf([web()]), ...script(CORDON, ...lines, DRAIN) };
    const { stdout } = run(files, 'fix', 'plan.sh', 'cluster.json', '--mitigate');
    const added = /^\+until (kubectl .*rollout status .*)$/m.exec(stdout)?.[1];
    assert.ok(added, stdout);
    expect(judged(script(CORDON, ...lines, added, DRAIN)), PASSES);
  }
});

long(test)('any pod may be the one that a scale-down removes', () => {
  for (const workers of [
    [1, 2],
    [2, 1],
  ])
    expect(judged(script(`${K} scale deploy/web --replicas=1`, STATUS, DRAIN, CHANGES.scale), [web(workers)]), LOSES);
});

long(test)('a paused Deployment rolls out when it is resumed', () => {
  expect(judged(script(CORDON, PAUSE, SET, RESUME, STATUS, DRAIN)), PASSES);
  expect(judged(script(CORDON, PAUSE, SET, 'sleep 600', DRAIN, RESUME)), LOSES);
  expect(judged(script(CORDON, PAUSE, RESUME, STATUS, DRAIN)), LOSES);
  expect(judged(script(PAUSE, SET, STATUS, RESUME)), /gate-never-holds/);
});

// Seed 7123 of `npm run lab -- plans`: the scheduler broke a tie in favor of the old node, and the drain took the only pod.
long(test)('a new pod may run on any node that is not cordoned', () => {
  for (const change of [RESTART, SET]) expect(judged(script(change, STATUS, DRAIN)), LOSES);
  expect(judged(changePlan({ action: 'rollout', workload: 'shop/Deployment/web' }, ...commands(DRAIN))), LOSES);
  for (const other of ['worker-2', 'worker-3']) {
    const drain = [drainCommand(other), `kubectl uncordon ${other}`];
    expect(judged(script(CORDON, RESTART, STATUS, DRAIN, ...drain)), LOSES);
    expect(judged(script(CORDON, `kubectl cordon ${other}`, RESTART, STATUS, DRAIN, ...drain)), PASSES);
    expect(judged(script(...drain, RESTART, STATUS)), PASSES);
  }
});

test('new replicas are still spread', () => {
  expect(judged(script(CHANGES.scale, STATUS, DRAIN)), PASSES);
  expect(judged(script(RESTART, STATUS, DRAIN), [web([1, 2])]), PASSES);
});

test('a restart after each cordon protects a single pod on all nodes', () => {
  const each = ['kubectl cordon $n', RESTART, STATUS, drainCommand('$n'), 'kubectl uncordon $n'];
  expect(judged(script('for n in worker-1 worker-2 worker-3; do', ...each, 'done')), PASSES);
});

test('what kubectl refuses does not pass', () => {
  for (const lines of [[RESUME], [PAUSE, PAUSE, RESUME], [PAUSE, RESTART, RESUME], [RESTART, RESTART], [SET, PAUSE, UNDO, RESUME]])
    expect(judged(script(...lines)), DOUBT);
});

long(test)('an undo returns to the pods of the earlier revision', () => {
  expect(judged(script(SET, STATUS, UNDO, STATUS)), PASSES);
  expect(judged(script(SET, STATUS, CORDON, UNDO, STATUS, DRAIN)), PASSES);
  for (const change of [SET, RESTART]) expect(judged(script(CORDON, change, UNDO, STATUS, DRAIN)), LOSES);
});

test('an undo to a revision that is not known is a doubt', () => {
  expect(judged(script(UNDO)), /earlier revision/);
  expect(judged(script(SET, `${K} set env deploy -l app=web A=1`, UNDO)), /earlier revision/);
});

test('a dry run that is piped into apply is the manifest that it prints', () => {
  const piped = (what) => `${K} create ${what} --dry-run=client -o yaml | kubectl apply -f -`;
  const objects = ['configmap notes --from-literal=a=b', 'secret generic token --from-literal=key="$TOKEN"', 'serviceaccount web'];
  expect(judged(script(...objects.map(piped))), PASSES);
  expect(judged(changePlan(...commands(piped(objects[0])))), PASSES);
  expect(judged(script(piped('pdb web --selector=app=web --min-available=2'), DRAIN), [web([1, 2])]), /outage\/drain-blocked/);
  expect(judged(script(piped('configmap notes --from-env-file=a.env'))), DOUBT);
});

test('a workload that is deleted without its pods adopts them when it is created again', () => {
  const apps = [web([1, 2], { kind: 'StatefulSet' })];
  const { status: _, ...manifest } = apps[0][0];
  apps[0][0] = collected(apps[0][0]);
  const selector = { matchLabels: { app: 'web', tier: 'new' } };
  const files = {
    'web.json': JSON.stringify(manifest),
    'other.json': JSON.stringify({ ...manifest, spec: { ...manifest.spec, selector } }),
  };
  const judge = (...lines) => judged({ ...script(`${K} delete sts/web --cascade=orphan`, ...lines), ...files }, apps);
  expect(judge('kubectl apply -f web.json', DRAIN), PASSES);
  expect(judge(DRAIN, 'kubectl apply -f web.json'), /as if it still existed/);
  expect(judge(), /no step is known to create it again/);
  expect(judge('kubectl apply -f other.json'), DOUBT);
});

test.run();
