import { Ajv2020 as Ajv } from 'ajv/dist/2020.js';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { premortem } from '../../cli/premortem.js';
import { pod } from '../../maintenance/gate/cluster.js';
import { closed } from '../../report/closed-schema.js';
import { app, DATA, drainable, filesOf, json, lintDrain, run } from './cluster.js';
import { long } from '../../long.js';

const test = suite('decision: what a row says');

long(test)('a row says how long the drain takes, and a blocked drain never ends', () => {
  const files = filesOf([
    app('shop/web', [1, 1, 2], { budget: { maxUnavailable: 1 } }),
    app('shop/db', [3], { budget: { minAvailable: 1 } }),
  ]);
  const [twoInTurn, one, blocked] = ['worker-1', 'worker-2', 'worker-3'].map((name) => drainable(files, name).seconds);
  assert.equal([twoInTurn > one + 10, one > 0, blocked], [true, true, null]);
  assert.match(run(files, 'drainable', 'cluster.json').stdout, /worker-3 +blocked +2 +never /);
});

test('a row names the running Job that the drain ends, whatever else happens', () => {
  const files = filesOf([app('ops/report', [1], { kind: 'Job' }), app('ops/export', [2], { kind: 'Job' }), app('shop/web', [2])]);
  assert.equal(drainable(files, 'worker-1').jobs, [{ name: 'ops/report', startTime: '2026-11-23T18:00:00Z' }]);
  const text = run(files, 'drainable', 'cluster.json').stdout.replace(/\s+/g, ' ');
  assert.match(
    text,
    /worker-2 downtime .*; ends Job ops\/export \(started 2026-11-23 18:00 UTC\).* worker-1 safe 1 \w+ ends Job ops\/report/,
  );
});

test('--only selects the rules about single pods like any other', () => {
  const files = filesOf([app('shop/gateway', [1], { service: false, kind: 'StatefulSet' })]);
  const rulesOf = (only: string) => lintDrain(files, 'worker-1', '--only', only).findings.map(({ rule }) => rule);
  assert.equal([rulesOf('workload/no-ready-pod'), rulesOf('outage/dns-resolution')], [['workload/no-ready-pod'], []]);
});

test('two nodes that are each safe need not be safe together', () => {
  const files = filesOf([app('shop/web', [1, 2])]);
  const statusOf = (...args: string[]) => run(files, 'drainable', 'cluster.json', ...args).status;
  assert.equal(
    [
      statusOf('worker-1', 'worker-2'),
      statusOf('worker-1', 'worker-2', '--together'),
      statusOf('worker-1', 'worker-3', '--together'),
      statusOf('--together'),
    ],
    [0, 1, 0, 2],
  );
  const { nodes } = json(files, 'drainable', 'worker-1', 'worker-2', 'cluster.json', '--together');
  assert.equal(
    nodes.map(({ together, result, pods }) => [together, result, pods]),
    [[['worker-1', 'worker-2'], 'downtime', 2]],
  );
});

test('a row whose harms all rest on a guess says may', () => {
  const files = filesOf([app('shop/db', [1, 2], { kind: 'StatefulSet', spec: DATA })]);
  const { result, possible, harms } = drainable(files, 'worker-1');
  assert.equal([result, possible, harms[0].message], ['data loss', true, 'a replica of shop/db may lose the data in emptyDir data']);
  const { stdout } = run(files, 'drainable', 'worker-1', 'cluster.json');
  assert.equal([stdout.includes('loses the data'), stdout.endsWith('worker-1 may not be safe to drain now.\n')], [false, true]);
  assert.ok(lintDrain(files, 'worker-1').findings.some(({ rule }) => rule === 'workload/replica-data-lost'));
});

test('a workload without a Service counts only if it is away for long or takes requests', () => {
  const container = (more: object) => ({ containers: [{ name: 'main', image: 'app:1', ...more }] });
  const specs = [
    {},
    container({ readinessProbe: { initialDelaySeconds: 300, exec: {} } }),
    container({ ports: [{ containerPort: 80, hostPort: 80 }] }),
  ];
  const rows = specs.map((spec) => drainable(filesOf([app('shop/queue', [1], { service: false, spec })]), 'worker-1'));
  assert.equal(
    rows.map(({ result, harms }) => [result, harms[0].kind]),
    ['safe', 'downtime', 'downtime'].map((result) => [result, 'no-ready-pod']),
  );
});

test('the helper of an operator may wait for its own node, but a pinned application may not', () => {
  const rowOf = (ownerKind: string) => {
    const pods = [1, 2].map((number) => {
      const name = `worker-${number}`;
      const item = pod(`storage/agent-${name}`, name, `${ownerKind}/agent-${name}`, { node: name });
      const nodeSelectorTerms = [{ matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: [name] }] }];
      item.spec.affinity = { nodeAffinity: { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } } };
      return item;
    });
    return drainable(filesOf([pods]), 'worker-1').result;
  };
  assert.equal([rowOf('NodeAgent'), rowOf('ReplicaSet')], ['safe', 'downtime']);
});

test('a pod without a controller blocks a drain, and is lost by the gate, whose drain has --force', () => {
  const files = filesOf([app('shop/debug', [1], { kind: 'Pod', service: false })]);
  const { status, gate } = json(files, 'gate', 'worker-1', '--current', 'cluster.json');
  assert.equal([drainable(files, 'worker-1').result, status, gate.decision.harms[0].tolerate], ['blocked', 1, 'shop/debug=any']);
});

long(test)('the schemas describe every field of drainable, fix, waves, upgradable and the gate', () => {
  const files = filesOf(
    [
      app('shop/db', [1], { spec: DATA }),
      app('ops/report', [1], { kind: 'Job' }),
      app('shop/lone', [2], { kind: 'Pod' }),
      app('shop/gpu', [3, 4], { spec: { resourceClaims: [{ name: 'gpu' }] } }),
    ],
    { tolerate: [{ dataLoss: true, reason: 'a cache' }] },
  );
  const pooled = {
    'cluster.json': files['cluster.json'].replaceAll('"kubernetes.io/hostname"', '"cloud.google.com/gke-nodepool": "a", $&'),
  };
  const outputs = [
    [files, 'drainable', 'cluster.json'],
    [files, 'drainable', 'worker-1', 'worker-2', 'cluster.json', '--together'],
    [filesOf([app('shop/web', [1]), app('shop/db', [2], { spec: DATA })]), 'fix', 'cluster.json'],
    [files, 'waves', 'cluster.json'],
    [pooled, 'waves', 'cluster.json', '--to', '1.35'],
    [files, 'upgradable', 'cluster.json'],
    [files, 'gate', 'worker-1', '--current', 'cluster.json'],
  ] as const;
  for (const [input, ...args] of outputs) {
    const schema = closed(JSON.parse(premortem(['schema', args[0]]).stdout));
    const validate = new Ajv({ strict: true, allowUnionTypes: true, validateFormats: false }).compile(schema as object);
    const { status: _, ...output } = json(input, ...args);
    assert.ok(validate(output), `${args.join(' ')}: ${JSON.stringify(validate.errors)}`);
  }
});

test.run();
