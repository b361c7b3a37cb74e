/** What a snapshot lacks is not unchanged, and what the API server refuses fails. test/lab/applies.test.ts has the real answers. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { revisionIn, withEarlierTemplates } from '../../../src/gitops/edits/earlier-revisions.js';
import { EDIT_RECORD } from '../../../src/gitops/edits/edit-record.js';
import { collectedResources } from '../../../src/input/collect/resources.js';
import { itemOf } from '../../../src/input/collect/snapshot.js';
import { patchChange } from '../../../src/input/runbooks/objects/changes.js';
import { drainCommand } from '../../engine/decision/cluster.js';
import { clusterWith, collected, deployment, edited, FORMS, mainOf, outcomeOf } from './applies.js';
import { long, longExcept } from '../../long.js';

const test = suite('edits/snapshots');

const LAST_APPLIED = 'kubectl.kubernetes.io/last-applied-configuration';
const APPLY = 'kubectl apply -f a.json';

/** An object as the API server sends it after `kubectl apply`. */
function served(manifest = deployment(), managedFields?: object[]) {
  const annotations = { ...manifest.metadata.annotations, [LAST_APPLIED]: JSON.stringify(manifest) };
  return { ...structuredClone(manifest), metadata: { ...manifest.metadata, uid: 'a', resourceVersion: '274', annotations, managedFields } };
}

const outcomes = (live, commands, manifest?, ...rest) =>
  FORMS.map((form) => outcomeOf(clusterWith(form, live, ...rest), commands, manifest));

for (const [title, ...expected] of [
  ['nothing', 'passes', 'passes', 'outage'],
  ['another value of a variable', 'outage', 'outage', 'outage'],
  ['no arguments', 'outage', 'outage', 'outage'],
  ['another path of a probe', 'outage', 'outage', 'outage'],
  ['a mistyped field', 'refused', 'refused', 'refused'],
  ['an old resourceVersion', 'refused', 'refused', 'outage'],
  ['a removed API version', 'refused', 'refused', 'refused'],
])
  longExcept(test, ['an old resourceVersion', 'a removed API'])(
    `an apply with ${title} is no better with a snapshot than with a dump`,
    () => assert.equal(outcomes(served(), [APPLY], edited(title, served())), expected),
  );

long(test)('a patch that removes a dropped field starts a rollout', () => {
  const patch = { spec: { minReadySeconds: 1, template: { spec: { containers: [{ name: 'main', args: null }] } } } };
  assert.equal(outcomes(served(), [`kubectl -n shop patch deploy web -p '${JSON.stringify(patch)}'`]), ['outage', 'outage', 'outage']);
});

function rolling(replicas?: number) {
  const manifest = deployment();
  return { ...manifest, spec: { ...manifest.spec, replicas, strategy: undefined } };
}
const STATUS = 'kubectl -n shop rollout status deploy/web';

long(test)('an omitted count of replicas is reset if it was applied', () => {
  const spec = { minAvailable: 1, selector: { matchLabels: { app: 'web' } } };
  const budget = { apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'web', namespace: 'shop' }, spec };
  const commands = [APPLY, STATUS, ...[1, 2].flatMap((n) => [drainCommand(`worker-${n}`), `kubectl uncordon worker-${n}`])];
  const [dump, snapshot, earlier] = outcomes(served(rolling(2)), commands, rolling(), [1, 2], [budget]);
  assert.equal([dump, snapshot, earlier], ['blocked', 'blocked', 'doubt']);
});

const budgetWith = (limit) => ({
  apiVersion: 'policy/v1',
  kind: 'PodDisruptionBudget',
  metadata: { name: 'web', namespace: 'shop' },
  spec: { ...limit, selector: { matchLabels: { app: 'web' } } },
});

test('without the applied fields, an apply is a doubt if its result depends on what it removes', () => {
  const withBudget = (budget, limit) => outcomeOf(clusterWith('dump', served(rolling(2)), [1, 2], [budget]), [APPLY], budgetWith(limit));
  const written = budgetWith({ maxUnavailable: 1 });
  const created = { ...written, metadata: { ...written.metadata, resourceVersion: '7' } };
  assert.equal(
    [served(written), created, written].map((budget) => withBudget(budget, { minAvailable: 1 })),
    ['passes', 'refused', 'doubt'],
  );
  assert.is(withBudget(written, { maxUnavailable: '50%' }), 'passes');

  const onWritten = (live, manifest) => outcomeOf(clusterWith('dump', live, [1, 2]), [APPLY, STATUS], manifest);
  const recreated = { ...deployment(), spec: { ...deployment().spec, replicas: 2 } };
  const [newer, probed] = [rolling(2), rolling(2)];
  mainOf(newer).image = 'app:2';
  mainOf(probed).readinessProbe = { tcpSocket: { port: 80 } };
  assert.equal([onWritten(rolling(2), newer), onWritten(recreated, newer), onWritten(rolling(2), probed)], ['passes', 'doubt', 'doubt']);
});

test('a rollout that only an assumed removal starts moves no pod out of the way of a drain', () => {
  const commands = ['kubectl cordon worker-1', APPLY, STATUS, 'sleep 300', drainCommand('worker-1'), 'kubectl uncordon worker-1'];
  const manifest = rolling(1);
  delete mainOf(manifest).args;
  assert.is(outcomeOf(clusterWith('dump', rolling(1)), commands, manifest), 'outage');
});

long(test)('a rollout that may not happen moves no pod out of the way of a drain', () => {
  const commands = ['kubectl cordon worker-1', APPLY, STATUS, 'sleep 300', drainCommand('worker-1'), 'kubectl uncordon worker-1'];
  assert.equal(outcomes(served(rolling(1)), commands, rolling(1)), ['outage', 'outage', 'outage']);
});

test('a server-side apply conflicts with the manager of a field, also with an earlier step', () => {
  const scaler = { manager: 'scaler', operation: 'Update', fieldsV1: { 'f:spec': { 'f:replicas': {} } } };
  const live = { ...served(rolling(), [scaler]), spec: rolling(1).spec };
  const apply = `${APPLY} --server-side`;
  assert.equal(outcomes(live, [apply], rolling(2)), ['refused', 'refused', 'doubt']);
  assert.equal(outcomes(live, [`${apply} --force-conflicts`], rolling(2)), ['passes', 'passes', 'passes']);
  const afterScale = ['kubectl -n shop scale deploy/web --replicas=3', apply];
  assert.is(outcomeOf(clusterWith('dump', served(rolling(1))), afterScale, rolling(1)), 'refused');
});

/** The snapshot of a Deployment whose ReplicaSets have these edits of its container, the oldest first. The last one is current. */
function withHistory(...edits) {
  const live = served(rolling(2));
  const sets = edits.map((edit, index) => {
    const { template } = structuredClone(live.spec);
    template.metadata.labels['pod-template-hash'] = `h${index}`;
    edit(template.spec.containers[0]);
    const annotations = { 'deployment.kubernetes.io/revision': `${2 * index + 1}` };
    return { metadata: { namespace: 'shop', annotations, ownerReferences: [{ kind: 'Deployment', name: 'web' }] }, spec: { template } };
  });
  const resource = collectedResources().find(({ kind }) => kind === 'ReplicaSet');
  const cluster = JSON.parse(clusterWith('snapshot', live, [1, 2]));
  const index = cluster.items.findIndex(({ kind, metadata }) => kind === 'Deployment' && metadata.name === 'web');
  const source = { name: 'deployments.apps', items: [itemOf(cluster.items[index], [])] };
  const revisions = sets.map((set) => revisionIn(set, resource));
  cluster.items[index] = JSON.parse(withEarlierTemplates([source], revisions)[0].items[0].json);
  return JSON.stringify(cluster);
}

test('an undo is judged by the previous template, if the snapshot can stand for it', () => {
  const undo = (...edits) =>
    outcomeOf(
      withHistory(...edits, () => {}),
      ['kubectl -n shop rollout undo deploy/web', STATUS],
    );
  const older = (main) => (main.image = 'app:0');
  const oversized = (main) => (main.resources.requests.cpu = '4000');
  assert.is(undo(oversized, older), 'passes');
  assert.is.not(undo(older, oversized), 'passes');
  assert.is(undo(), 'doubt');
  const secret = (main) => main.env.push({ name: 'DB_PASS', value: 'hunter2' });
  assert.is(undo(secret), 'doubt');
  assert.not.match(withHistory(secret, older), 'earlierTemplate');
});

test('a snapshot is the same whatever a credential is', () => {
  for (const hide of [
    (main, value) => main.env.push({ name: 'DB_PASS', value }),
    (main, value) => main.env.push({ name: 'DB', value: `postgres://shop:${value}@db/shop` }),
    (main, value) => main.env.push({ name: 'OTHER', value: `${value}4x7` }),
    (main, value) => main.args.push('--password', value),
    (main, value) => main.args.push(`mysql -p${value}`),
    (main, value) => (main.readinessProbe.httpGet.httpHeaders = [{ name: 'Authorization', value }]),
  ]) {
    const [first, second] = ['sesame', 'calvin'].map((value) => {
      const manifest = deployment();
      hide(mainOf(manifest), value);
      return JSON.stringify(collected(served(manifest)));
    });
    assert.is(first, second);
  }
  assert.ok(collected(served())[EDIT_RECORD].digests['spec.template']);
});

test('a JSON patch that copies without bound is not simulated', () => {
  const patch = (count: number, path: (index: number) => string) => {
    const operations = Array.from({ length: count }, (_, index) => ({ op: 'copy', from: '/spec', path: path(index) }));
    return outcomeOf(clusterWith('dump', served()), [`kubectl -n shop patch deploy web --type json -p '${JSON.stringify(operations)}'`]);
  };
  assert.is(
    patch(40, (index) => `/spec/c${index}`),
    'doubt',
  );
  assert.is(
    patch(120, () => '/spec/c'),
    'doubt',
  );
});

test('a JSON patch may copy up to 3 MiB in all', () => {
  const object = { a: 'x'.repeat(2 ** 20 - 2) };
  const copies = (count: number) => Array.from({ length: count }, () => ({ op: 'copy', from: '/a', path: '/b' }));
  assert.is(patchChange(copies(3), 'json')(object).b, object.a);
  assert.is(patchChange(copies(3), 'json')({ a: `${object.a}x` }), undefined);
});

test('a bundle may be larger than a runbook, but one object must fit into its request', () => {
  const configMap = (index: number, size: number) => {
    const metadata = { name: `part-${index}`, namespace: 'shop' };
    return { apiVersion: 'v1', kind: 'ConfigMap', metadata, data: { text: 'word '.repeat(size / 5) } };
  };
  const cluster = clusterWith('dump', served());
  const bundle = { apiVersion: 'v1', kind: 'List', items: [0, 1, 2, 3, 4, 5].map((index) => configMap(index, 200_000)) };
  assert.is(outcomeOf(cluster, [APPLY], bundle), 'passes');
  assert.is(outcomeOf(cluster, ['cat a.json | kubectl apply -f -'], bundle), 'passes');
  assert.is(outcomeOf(cluster, [APPLY], configMap(0, 300_000)), 'refused');
  assert.is(outcomeOf(cluster, [`${APPLY} --server-side`], configMap(0, 300_000)), 'passes');
});

test.run();
