import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { atRestartedWorkload, onlyRolloutOutages, rolloutPlans } from '../../../src/gitops/merge/rollout-plan.js';
import { budget, deployment, node, running } from '../pull-request.js';
import { daemonSet, named, observed, predict, statefulSet } from './predict.js';
import { CONTAINER, edited, service, web } from './repository.js';

const test = suite('merge: which pods restart');
const IMAGE = { [`${CONTAINER}.image`]: 'example.com/web:2' };
const RECREATE = { 'spec.strategy.type': 'Recreate' };
const PARTITION = 'spec.updateStrategy.rollingUpdate.partition';
const limits = (maxUnavailable, maxSurge, field = 'strategy') => ({ [`spec.${field}.rollingUpdate`]: { maxUnavailable, maxSurge } });

const change = (old: object, fields: object, others = {}) => predict({ web: old, ...others }, { web: edited(old, fields) });
const summary = ({ effects: [effect] }) => `${effect.action} ${effect.pods} ${effect.unavailable}: ${effect.details[0]}`;

// https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#pausing-and-resuming-a-deployment
test('resuming a paused Deployment restarts its pods, and a change while it is paused does not', () => {
  const paused = web({ 'spec.paused': true });
  const rolled = 'restart 3 0: 3 pods, 1 at a time, each stopped after its replacement is Ready';
  assert.is(summary(change(paused, { 'spec.paused': false })), rolled);
  assert.is(summary(change(paused, { 'spec.paused': undefined })), rolled);
  assert.is(summary(change(paused, IMAGE)), 'update undefined undefined: its pods keep the old template (paused)');
  assert.equal(change(paused, IMAGE).restarts, []);
  assert.equal(change(paused, { 'spec.replicas': 4 }).lines, ['update Deployment shop/web; replicas 3 to 4']);
  assert.equal(change(web(), { 'spec.paused': true }).lines, ['update Deployment shop/web; spec.paused']);
});

const UNKNOWN = { 'spec.replicas': '${REPLICAS}' };
for (const [title, workload, expected] of [
  ['a Deployment of ten', web({}, 10), 'restart 10 2: 10 pods, 2 unavailable at a time'],
  ['a Deployment that is recreated', web(RECREATE), 'restart 3 3: 3 pods, all at once'],
  ['a single pod that is recreated', web(RECREATE, 1), 'restart 1 1: 1 pod, stopped before its replacement starts'],
  ['a Deployment without replicas', web({}, 0), 'update undefined undefined: it has no pods'],
  ['a Deployment with a variable number', web(UNKNOWN), 'restart undefined undefined: every pod, 25% unavailable at a time'],
  ['a ReplicaSet', { ...web(), kind: 'ReplicaSet' }, 'update undefined undefined: its pods keep the old template (a ReplicaSet)'],
  [
    'an OnDelete StatefulSet',
    statefulSet({ 'spec.updateStrategy.type': 'OnDelete' }),
    'update undefined undefined: its pods keep the old template (OnDelete)',
  ],
  [
    'a partitioned StatefulSet',
    statefulSet({ [PARTITION]: 3 }),
    'update undefined undefined: its pods keep the old template (partition 3)',
  ],
  ['a DaemonSet', daemonSet(), 'restart undefined undefined: the pod on each node, 1 unavailable at a time'],
  [
    'a DaemonSet with a percentage',
    daemonSet(limits('10%', 0, 'updateStrategy')),
    'restart undefined undefined: the pod on each node, 10% unavailable at a time',
  ],
  [
    'a DaemonSet with a surge',
    daemonSet(limits(0, 1, 'updateStrategy')),
    'restart undefined undefined: the pod on each node, each stopped after its replacement is Ready',
  ],
] as const)
  test(`the effect of a new image on ${title}`, () => assert.is(summary(change(workload, IMAGE)), expected));

test('a template restarts the pods of an Argo Rollout, but not those of an unknown custom resource', () => {
  const rollout = { ...web(), apiVersion: 'argoproj.io/v1alpha1', kind: 'Rollout' };
  assert.equal(
    change(rollout, IMAGE).effects.map(({ action, object, details }) => [action, object, ...details]),
    [['restart', 'Rollout shop/web', 'its pods are replaced in the steps of its strategy', 'image web:1 to web:2']],
  );
  assert.equal(change({ ...web(), apiVersion: 'example.com/v1', kind: 'App' }, IMAGE).lines, [
    'update App shop/web; containers[web].image',
  ]);
});

test('a lower partition restarts the pods between both values, and a higher one none', () => {
  const partitioned = statefulSet({ [PARTITION]: 3 }, 5);
  const pods = (fields: object) => change(partitioned, fields).effects[0].pods;
  assert.equal([pods({ [PARTITION]: 1 }), pods({ [PARTITION]: undefined }), pods({ [PARTITION]: 1, ...IMAGE })], [2, 3, 4]);
  assert.equal(change(partitioned, { [PARTITION]: 4 }).effects[0].details, ['spec.updateStrategy.rollingUpdate']);
});

const STOPS_ALL = 'warning the rollout of Deployment shop/web stops all of its pods at once: ';
const NO_LIMIT = 'its PodDisruptionBudget does not limit a rollout';

test('stopping all pods is reported for a Service that has no other backend', () => {
  const canary = named('canary', web());
  const messages = (others: object, replicas = 2) => change(web(RECREATE, replicas), IMAGE, others).messages;
  assert.equal(messages({ service: service() }), [`${STOPS_ALL}Service shop/web has no endpoints until a new pod is Ready`]);
  assert.equal(messages({ service: service() }, 1), []);
  assert.equal(messages({ service: service(), zcanary: canary }), []);
  assert.equal(messages({ db: deployment(1, {}, 'db'), service: edited(service(), { 'spec.selector.app': 'db' }) }), []);
  assert.equal(messages({ budget: budget({ minAvailable: 1 }) }), [STOPS_ALL + NO_LIMIT]);
  assert.equal(change(web(), RECREATE, { service: service() }).messages, []);
  assert.equal(change(web(), { ...IMAGE, ...RECREATE }).messages, []);
});

test('stopping all DNS pods is reported once, with or without a Service', () => {
  const dns = (fields: object) => edited(deployment(2, {}, 'coredns', 'kube-system'), fields);
  const dnsService = named('kube-dns', edited(service(), { 'spec.selector.app': 'coredns' }), 'kube-system');
  const effects = (others: object) => change(dns(RECREATE), IMAGE, others).messages.map((message) => message.split(': ')[1]);
  assert.equal(effects({}), ['DNS lookups fail until a new pod is Ready']);
  assert.equal(effects({ service: service() }), effects({}));
  assert.equal(effects({ dnsService }), ['Service kube-system/kube-dns has no endpoints until a new pod is Ready']);
  assert.equal(change(web(RECREATE), IMAGE, { dns: dns({}) }).messages, []);
  const limited = { budget: named('dns', budget({ minAvailable: 2 }, 'coredns'), 'kube-system') };
  assert.match(change(dns({ 'spec.replicas': 3 }), { ...IMAGE, ...limits(2, 0) }, limited).messages[0], /at once: its Pod[^,]*$/);
});

test('a DaemonSet that stops everywhere is reported if the change sets that strategy', () => {
  const everywhere = limits('100%', 0, 'updateStrategy');
  assert.match(change(daemonSet(), { ...IMAGE, ...everywhere }).messages[0], /at once: no node has a Ready pod meanwhile$/);
  assert.equal(change(daemonSet(everywhere), IMAGE).messages, []);
});

test('a new strategy is reported if it stops several pods and more than the budget allows', () => {
  const messages = (maxUnavailable: number, minAvailable: number, old = {}) =>
    change(web(old, 4), { ...IMAGE, ...limits(maxUnavailable, 0) }, { service: service(), budget: budget({ minAvailable }) }).messages;
  assert.equal(messages(2, 3), [`warning the rollout of Deployment shop/web stops 2 of 4 pods at once: ${NO_LIMIT}`]);
  assert.equal([messages(2, 2), messages(1, 4), messages(2, 3, limits(2, 0))], [[], [], []]);
});

test('the maxUnavailable of a StatefulSet is not judged if it changes or a rollout uses it', () => {
  const two = { 'spec.updateStrategy.rollingUpdate.maxUnavailable': 2 };
  const gated = ['StatefulSet: maxUnavailable: 2, which stops several pods at once if its feature gate is on'];
  assert.equal([change(statefulSet(), two).unjudged(), change(statefulSet(two), IMAGE).unjudged()], [gated, gated]);
  assert.equal([change(statefulSet(), IMAGE).unjudged(), change(daemonSet(two), IMAGE).unjudged()], [[], []]);
  const other = (fields = {}) => ['a', 'b'].map((name) => named(name, web(fields)));
  const scaled = predict({ web: statefulSet(two), other: other() }, { web: statefulSet(two, 4), other: other(IMAGE) });
  assert.equal(scaled.unjudged(), []);
});

/** Each Deployment runs with this number of pods, and gets a new image and these fields. */
function rollingOut(workloads: Record<string, [replicas: number, fields?: object]>) {
  const entries = Object.entries(workloads);
  const pods = entries.flatMap(([name, [replicas]]) => running(name, 'shop', Array(replicas).fill('w-1')));
  const manifests = (isChanged: boolean) =>
    entries.map(([name, [replicas, fields]]) => edited(deployment(replicas, {}, name), isChanged ? { ...IMAGE, ...fields } : {}));
  return predict({ all: manifests(false), ...observed(node('w-2'), ...pods) }, { all: manifests(true) }).cluster;
}
const stepsOf = (cluster) => rolloutPlans([cluster]).map(({ documents }) => documents[0].spec.steps);
const step = (name: string, id = `deployment-shop-${name}`) => ({ id, action: 'rollout', workload: `shop/Deployment/${name}` });

test('the rollouts of a merge become one plan, in which they run in parallel under distinct ids', () => {
  assert.equal(stepsOf(rollingOut({ web: [2] })), [[step('web')]]);
  const { id: _, ...withoutId } = step('a.b');
  assert.equal(stepsOf(rollingOut({ 'a-b': [1], 'a.b': [1], c: [1] })), [[{ parallel: [step('a-b'), withoutId, step('c')] }]]);
});

test('the plan leaves out workloads that cannot be scheduled, and needs a snapshot', () => {
  const unschedulable = { 'spec.template.spec.nodeSelector': { disk: 'none' } };
  assert.equal(stepsOf(rollingOut({ web: [2], db: [1, unschedulable] })), [[step('web')]]);
  assert.equal(stepsOf(rollingOut({ db: [1, unschedulable] })), []);
  assert.equal(stepsOf(change(web(), IMAGE).cluster), []);
});

test('an outage of the plan moves to its workload, and is an error only if a strategy of several pods was edited', () => {
  const cluster = rollingOut({ edited: [2, RECREATE], usual: [2], single: [1], both: [1, RECREATE] });
  const fact = { place: { file: 'cluster.json', pointer: '' }, label: 'runs here' };
  const evidence = [{ place: { file: rolloutPlans([cluster])[0].file, pointer: '' }, label: 'step' }, fact];
  const moved = (names: string[] | undefined, fields = {}) => {
    const steps = names?.map((name) => `deployment-shop-${name}`);
    const finding = { plan: 'merge-rollout', cluster: cluster.name, severity: 'error', steps, evidence, ...fields };
    return atRestartedWorkload(finding, [{ name: 'another' }, cluster]);
  };
  const causes = [['edited'], ['usual'], ['single'], ['both'], ['single', 'usual'], ['edited', 'single'], undefined];
  assert.equal(
    causes.map((names) => moved(names).severity),
    ['error', 'warning', 'info', 'warning', 'warning', 'error', 'error'],
  );
  assert.is(moved(['usual'], { severity: 'info' }).severity, 'info');
  assert.equal(
    moved(['usual']).evidence.map(({ place, label }) => `${place.file} ${label}`),
    ['apps/all.yaml is rolled out', 'cluster.json runs here'],
  );
  assert.equal([moved(['usual'], { plan: 'own' }), moved(['usual'], { cluster: 'unknown' })], [undefined, undefined]);
});

test('of the findings about the plan, only outages are kept', () => {
  const outage = { rule: 'outage/dns-down', severity: 'warning' };
  const others = [{ ...outage, severity: 'info' }, ...['outage/pods-pending', 'plan/no-gate'].map((rule) => ({ ...outage, rule }))];
  const difference = (fresh: object[], accepted: object[], fields = {}) => ({
    plan: 'merge-rollout',
    fresh,
    accepted: accepted.map((after) => ({ after })),
    ...fields,
  });
  const added = { only: 'after' };
  const all = [outage, ...others];
  assert.equal(onlyRolloutOutages([difference(all, all, added), difference(others, others, added)]), [difference([outage], [outage])]);
  const untouched = [difference(others, []), difference(others, [], { ...added, plan: 'own' })];
  assert.equal(onlyRolloutOutages(untouched), untouched);
});

test.run();
