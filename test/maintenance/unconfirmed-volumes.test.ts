/** The script of `waves` deletes a volume only if something shows that it is disposable, or its owner has confirmed that. */
import { Ajv2020 } from 'ajv/dist/2020.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { PRINTED } from '../../src/report/schema/schemas.js';
import { app, drainable, drainCommand, filesOf, json, run, snapshotOf } from '../engine/decision/cluster.js';
import { closed } from '../report/closed-schema.js';
import { confirmed, container, UPLOADS, web, withEmptyDirs } from './volumes.js';
import { long } from '../long.js';

const test = suite('volumes that nothing shows to be disposable');

const volumesOf = (items, config?) => drainable(filesOf([items], config), 'worker-1').unconfirmedVolumes.flatMap(({ volumes }) => volumes);
const emit = (files, ...args) => run(files, 'waves', 'cluster.json', '--fail-on', 'error', '--emit', 'shell', ...args);
const readOnly = container({}, { volumeMounts: [{ name: 'uploads', mountPath: '/srv', readOnly: true }] });
const filler = container({ uploads: '/out' }, { name: 'fill' });

test('no name shows that a volume is disposable', () => {
  assert.equal(volumesOf(web(withEmptyDirs({ tmp: '/tmp', cache: '/cache', uploads: '/srv' }))), ['tmp', 'cache', 'uploads']);
});

for (const [title, items, config] of [
  ['the list', web(), confirmed('uploads')],
  ['a toleration', web(), { tolerate: [{ namespaces: ['shop'], dataLoss: 'ephemeral', reason: 'a test' }] }],
  ['an answer', web(), { workloads: [{ namespace: 'shop', name: 'web', losesData: false }] }],
  ['an annotation', web(UPLOADS, { annotations: { 'premortem.dev/loses-data': 'false' } })],
  ['the annotation of the autoscaler', web(UPLOADS, { podAnnotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict': 'true' } })],
  ['the medium Memory', web({ ...UPLOADS, volumes: [{ name: 'uploads', emptyDir: { medium: 'Memory' } }] })],
  ['a setting', web(withEmptyDirs({ work: '/work' }, { args: ['--cache-dir=/work'] }))],
  ['known software', web(withEmptyDirs({ work: '/work' }, { image: 'registry.k8s.io/metrics-server/metrics-server:v0.8.1' }))],
  ['a volume that only an init container writes', web({ ...UPLOADS, containers: [readOnly], initContainers: [filler] })],
  ['a volume of a known sidecar', web({ ...UPLOADS, containers: [readOnly, { ...filler, image: 'docker.io/istio/proxyv2:1.27.0' }] })],
] as const)
  test(`${title} settles a volume`, () => assert.equal(volumesOf(items, config), []));

for (const [title, items, config] of [
  ['the confirmation of another volume', web(), confirmed('tmp')],
  ['an expired toleration', web(), { tolerate: [{ namespaces: ['shop'], dataLoss: true, reason: 'a test', until: '2026-01-01' }] }],
  ['a toleration of downtime', web(), { tolerate: [{ namespaces: ['shop'], downtime: 'any', reason: 'a test' }] }],
  [
    'an annotation for another volume',
    web(UPLOADS, { podAnnotations: { 'cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes': 'tmp' } }),
  ],
  [
    'a reader beside a sidecar that writes',
    web({ ...UPLOADS, containers: [readOnly], initContainers: [{ ...filler, restartPolicy: 'Always' }] }),
  ],
  ['a generic ephemeral volume', web({ ...UPLOADS, volumes: [{ name: 'uploads', ephemeral: { volumeClaimTemplate: { spec: {} } } }] })],
] as const)
  test(`${title} does not`, () => assert.equal(volumesOf(items, config), ['uploads']));

test('a volume counts if only the running pods have it', () => {
  const items = web({});
  for (const item of items.filter(({ kind }) => kind === 'Pod')) item.spec = { ...item.spec, ...UPLOADS };
  assert.equal(volumesOf(items), ['uploads']);
});

test('waves prints one list for the cluster, and writes the script once that is pasted', () => {
  const apps = [web(), app('shop/api', [3, 4], { budget: { maxUnavailable: 1 }, spec: withEmptyDirs({ tmp: '/tmp' }) })];
  const refused = emit(filesOf(apps), 'worker-1');
  assert.equal([refused.status, refused.stdout], [1, '']);
  const list = /^ {2}workloads:\n(?: {4}- .*\n)+/m.exec(refused.stderr)![0];
  assert.match(list, /name: api, disposableVolumes: \[tmp\].*\n.*name: web, disposableVolumes: \[uploads\]/);
  const { status, stdout, stderr } = emit({ ...filesOf(apps), 'premortem.yaml': list });
  assert.equal([status, stdout.startsWith('#!')], [0, true], stderr);
});

test('volumes on other nodes refuse no script', () => assert.is(emit(filesOf([web()]), 'worker-3').status, 0));

test('a later note about a workload does not hide the loss of its data', () => {
  const store = app('shop/store', [1, 2], { kind: 'StatefulSet', budget: { maxUnavailable: 1 }, spec: withEmptyDirs({ data: '/data' }) });
  const { mayStart, failures } = json(filesOf([store]), 'waves', 'cluster.json', '--max-wave', '1', '--fail-on', 'error');
  assert.equal([mayStart, failures.map(({ result, target }) => `${result} ${target}`)], [false, ['data loss shop/store']]);
});

/** The forecast is that of a cluster whose only volume is confirmed. */
function next(apps, ...args) {
  const files = filesOf([web()], confirmed('uploads'));
  const forecast = run(files, 'waves', 'cluster.json', '-f', 'json').stdout;
  const all = { ...files, 'forecast.txt': forecast, 'now.txt': snapshotOf(apps) };
  return run(all, 'waves', 'worker-1', '--next', '--since', 'cluster.json', '--current', 'now.txt', ...args);
}
const NEWCOMER = app('shop/new', [1, 2], { budget: { maxUnavailable: 1 }, spec: UPLOADS });

for (const args of [[], ['--fail-on', 'never'], ['--forecast', 'forecast.txt', '--maintenance', 'one', '--steps-version', '4']])
  test(`a new workload or volume holds its node in waves --next ${args.join(' ')}`, () => {
    assert.is(next([web()], ...args).status, 0);
    const held = next([web(), NEWCOMER], ...args);
    assert.equal([held.status, held.stdout], [1, '']);
    assert.match(held.stderr, '\n  - { namespace: shop, name: new, disposableVolumes: [uploads] }\n');
    assert.is(next([web(withEmptyDirs({ uploads: '/srv', spool: '/spool' }))], ...args).status, 1);
  });

test('drainable and lint name the volumes and pass, and only confirmed ones get the command', () => {
  const open = run(filesOf([web()]), 'drainable', 'worker-1', 'cluster.json');
  assert.equal([open.status, open.stdout.includes('--delete-emptydir-data')], [0, false]);
  assert.match(open.stdout, /disposableVolumes: \[uploads\][^]*if the unconfirmed volumes may be deleted/);
  const files = filesOf([web()], confirmed('uploads'));
  assert.is(drainable(files, 'worker-1').command, drainCommand('worker-1'));
  assert.is(drainable(files, 'worker-3').command, 'kubectl drain worker-3 --ignore-daemonsets');
  const linted = run(filesOf([web()]), 'lint', 'cluster.json', '--run', drainCommand('worker-1'));
  assert.equal([linted.status, /nothing shows to be disposable: shop\/web \(uploads\)/.test(linted.stdout)], [0, true]);
});

long(test)('the JSON of each command has the list that its schema describes', () => {
  const answers = {
    drainable: run(filesOf([web()]), 'drainable', 'cluster.json', '-f', 'json'),
    waves: run(filesOf([web()]), 'waves', 'cluster.json', '-f', 'json'),
    'next-wave': next([web(), NEWCOMER], '-f', 'json'),
  };
  for (const [name, { stdout }] of Object.entries(answers)) {
    const validate = new Ajv2020({ strict: false }).compile(closed(PRINTED[name]));
    assert.match(stdout, '"uploads"');
    assert.ok(validate(JSON.parse(stdout)), JSON.stringify(validate.errors));
  }
});

test.run();
