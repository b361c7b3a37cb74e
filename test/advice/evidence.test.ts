/** The two facts about a workload, and the advice that depends on them. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { pickFields } from '../../src/kubernetes/kept-fields.js';
import { POD_SPEC } from '../../src/input/read/kubectl/allow-lists/pod-spec.js';
import { drainable, filesOf, json, lintDrain, run } from '../engine/decision/cluster.js';
import { fix, PROBE, SLEEP, server } from './patches/cluster.js';
import { long } from '../long.js';

const test = suite('evidence for advice');

const TCP = { readinessProbe: { tcpSocket: { port: 8080 } }, ...SLEEP };
const single = (container, options = {}) =>
  server('shop/web', [1], { isUndeclared: true, container: { ...TCP, ...container }, ...options });
const env = (...names) => names.map((name) => ({ name, value: 'hunter2' }));
const mounted = (mountPath, source) => [{ volumeMounts: [{ name: 'v', mountPath }] }, { spec: { volumes: [{ name: 'v', ...source }] } }];

/** The result of the drain, and what is offered: a surge, a replica or a question. */
function outcome(files, ...args) {
  const { result, preparation, forGood } = drainable(files, 'worker-1', ...args);
  const offers = {
    surge: preparation.commands.length,
    replica: forGood.changes.length,
    question: forGood.remaining.some(({ question }) => question),
  };
  return [result, ...Object.keys(offers).filter((offer) => offers[offer])].join(', ');
}

/** The same items with the pod specs that `collect` keeps. */
function collected(items) {
  const copy = structuredClone(items);
  for (const holder of [copy[0].spec.template, copy[1]]) holder.spec = pickFields(holder.spec, POD_SPEC);
  return copy;
}

for (const [title, container, expected] of [
  ['an unknown program', {}, 'downtime, surge, question'],
  ['the image of a store', { image: 'mirror.example:5000/library/zookeeper:3.9' }, 'data loss'],
  ['the port of a store', { ports: [{ name: 'web', containerPort: 5432 }] }, 'data loss'],
  ['a variable of a store', { env: env('KAFKA_BROKER_ID') }, 'data loss'],
  ['a password without a host', { env: env('POSTGRES_PASSWORD') }, 'data loss'],
  ['a password with a host', { env: env('POSTGRES_PASSWORD', 'DB_HOST') }, 'downtime, surge, question'],
  ['a password in a web application', { env: env('POSTGRES_PASSWORD'), ...PROBE }, 'downtime, surge, question'],
  ['the executable of a store', { command: ['/bin/sh', '-ec', 'cd /x && exec /usr/bin/redis-server --masterauth hunter2'] }, 'data loss'],
  ['the probe of a store', { readinessProbe: { exec: { command: ['redis-cli', '-a', 'hunter2', 'ping'] } } }, 'data loss'],
  ['a flag of a store', { args: ['--requirepass', 'hunter2'] }, 'data loss'],
  ['the name of a store as a value', { args: ['--driver', 'postgres', '--postgres=hunter2'] }, 'downtime, surge, question'],
  ['a proxy on the port of a store', { image: 'pgbouncer:1', ports: [{ name: 'web', containerPort: 5432 }] }, 'downtime, surge, question'],
  ['a store with an external database', { image: 'grafana/grafana:12', env: env('GF_DATABASE_URL') }, 'downtime, surge, question'],
  ['a known singleton', { image: 'quay.io/metallb/controller:v0.14' }, 'downtime'],
  ['a program that is known to scale', { image: 'cert-manager-controller:v1' }, 'downtime, surge, replica'],
  ['that program without its election', { image: 'cert-manager-controller:v1', args: ['--leader-elect=false'] }, 'downtime'],
  ['leader election', { args: ['--enable-leader-election'] }, 'downtime, surge, replica'],
  ['only a setting of the election', { args: ['--leader-election-id=hunter2'] }, 'downtime, surge, question'],
] as const)
  test(`${title} gives "${expected}", in a dump and in a snapshot without values`, () => {
    const items = single(container);
    assert.equal(
      [items, collected(items)].map((own) => outcome(filesOf([own]))),
      [expected, expected],
    );
    assert.not.match(JSON.stringify(collected(items)), 'hunter2');
  });

test('the volume of a store decides about its data, and the store is never rolled or doubled', () => {
  const outcomeWith = ([container, options]) => outcome(filesOf([single({ image: 'grafana/grafana:12', ...container }, options)]));
  assert.is(outcomeWith(mounted('/var/lib/grafana', { emptyDir: {} })), 'data loss');
  assert.is(outcomeWith(mounted('/tmp', { emptyDir: {} })), 'data loss');
  assert.is(outcomeWith(mounted('/var/lib/grafana', { nfs: {} })), 'downtime');
});

test('a volume that may be storage rules out a surge, and the doubt is said', () => {
  const files = filesOf([single(...mounted('/storage', { emptyDir: {} }))]);
  assert.is(outcome(files), 'downtime');
  const { result, harms } = drainable(files, 'worker-1', '--tolerate', 'shop/web=any');
  assert.is(result, 'unknown');
  assert.match(harms[0].message, 'shop/web may keep data in emptyDir volume v');
});

long(test)('a rolling restart does not hide the loss, and a reboot erases a container too', () => {
  const files = filesOf([single({ image: 'redis:7' })]);
  for (const command of ['kubectl -n shop rollout restart deployment/web', 'ssh worker-1 sudo reboot']) {
    const { findings } = json(files, 'lint', 'cluster.json', '--run', command);
    assert.match(findings.find(({ rule }) => rule === 'outage/irreversible-loss')?.message ?? command, 'shop/web');
  }
  assert.equal(
    [
      drainable(files, 'worker-1', '--tolerate', '5m').status,
      fix(files, '--notes').changes.filter(({ workload }) => workload === 'shop/web'),
    ],
    [1, []],
  );
  assert.is(drainable(files, 'worker-1', '--tolerate', 'shop/web=5m,data-loss').status, 0);
});

test('no command advises relaxing the budget that protects data', () => {
  const files = filesOf([single({ image: 'redis:7' }, { budget: { minAvailable: 1 } })]);
  const { findings, timelines } = lintDrain(files, 'worker-1');
  assert.equal([outcome(files), timelines[0].counterfactuals.filter(({ change }) => change.includes('relax'))], ['data loss', []]);
  assert.match(findings.find(({ rule }) => rule === 'outage/drain-blocked').remediation, 'Back up the data before');
});

test('the budget of the members of a database is not relaxed', () => {
  const members = server('shop/db', [1, 2, 3], {
    kind: 'StatefulSet',
    budget: { maxUnavailable: 0 },
    container: { ...TCP, image: 'postgres:17' },
    annotations: { 'premortem.dev/loses-data': 'false' },
  });
  assert.match(fix(filesOf([members]), 'worker-1').remaining[0].reason, 'may not stand in for each other');
});

test('the owner answers in an annotation, in the configuration or with an option, and the latter wins', () => {
  const annotated = (value) => single({}, { annotations: { 'premortem.dev/scalable': value } });
  const config = (scalable) => ({ workloads: [{ namespace: 'shop', name: 'web', scalable }] });
  assert.is(outcome(filesOf([annotated('true')])), 'downtime, surge, replica');
  assert.is(outcome(filesOf([annotated('true')], config(false))), 'downtime');
  assert.is(outcome(filesOf([annotated('false')], config(false)), '--scalable', 'shop/web'), 'downtime, surge, replica');
  assert.is(outcome(filesOf([single({})], config(true)), '--scalable', 'shop/web=false'), 'downtime');
  assert.match(JSON.stringify(lintDrain(filesOf([single({})], config(true)), 'worker-1').timelines), 'scale shop/web to 2');
  assert.match(run(filesOf([annotated('yes')]), 'fix', 'cluster.json').stderr, /cluster.json:\d+:\d+: .*counts as "false"/);
  for (const name of ['shop/*', 'web', 'shop/wbe'])
    assert.is(run(filesOf([single({})]), 'fix', 'cluster.json', '--scalable', name).status, 2);
});

test('the owner says whether data is lost', () => {
  const declared = (value, container) => filesOf([single(container, { annotations: { 'premortem.dev/loses-data': value } })]);
  assert.equal([outcome(declared('true', {})), outcome(declared('false', { image: 'redis:7' }))], ['data loss', 'downtime']);
});

test('a table of the user precedes the built-in one, and its rows are validated', () => {
  const withRow = (row) => ({
    ...filesOf([single({ image: 'redis:7' })], { versions: ['software.json'] }),
    'software.json': JSON.stringify({
      apiVersion: 'premortem.dev/v1alpha1',
      kind: 'KnownSoftware',
      metadata: { name: 'ours' },
      spec: {
        date: '2026-11-01',
        sources: ['wiki'],
        programs: [{ name: 'our cache', reason: 'it is a cache', sources: ['wiki'], ...row }],
      },
    }),
  });
  assert.is(outcome(withRow({ images: ['redis'], keepsData: false, scalable: true })), 'downtime, surge, replica');
  const { status, stderr } = run(withRow({ keepsData: false }), 'drainable', 'cluster.json');
  assert.equal([status, /software.json:1:\d+.*matches nothing/.test(stderr)], [2, true], stderr);
});

test('fix opens with its gain and with what remains on each node, and asks instead of scaling', () => {
  const { stdout } = run(filesOf([single({}), server('shop/api', [2])]), 'fix', 'cluster.json');
  assert.match(
    stdout,
    /^# 2 of 4 nodes can be drained now, each on its own, and 3 after[^]*1 of 2 harms.\n# +worker-1: still downtime \(shop\/web\)\n# +worker-2: becomes safe\n/,
  );
  assert.match(stdout, '#   --scalable shop/web (');
  assert.not.match(stdout, /^kubectl.*web/m);
});

test.run();
