/** The commands that avoid the harms of one drain, and `waves --prepare`. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { type Item, node, pod } from '../../maintenance/gate/cluster.js';
import { app, DATA, drainable, drainCommand, type Files, filesOf, json, run } from './cluster.js';
import { served } from './serving.js';
import { long, longExcept } from '../../long.js';

const test = suite('decision: preparation');

const preparationOf = (...apps: Item[][]) => drainable(filesOf(apps), 'worker-1').preparation;

/** The decision of `lint` about the printed commands and the drain. */
function afterCommands(files: Files, commands: readonly string[]) {
  const runs = [...commands, drainCommand('worker-1')].flatMap((command) => ['--run', command]);
  return json(files, 'lint', 'cluster.json', ...runs).timelines[0].decision.result;
}

long(test)('a single replica whose strategy surges is restarted on a cordoned node first', () => {
  const files = filesOf([served([1]), served([1], {}, 'shop/api'), served([1, 2], {}, 'shop/cart')]);
  const { commands, avoids } = drainable(files, 'worker-1').preparation;
  assert.equal(commands, [
    'kubectl cordon worker-1',
    'kubectl -n shop rollout restart deployment/api deployment/web',
    'kubectl -n shop rollout status deployment/api --timeout=10m',
    'kubectl -n shop rollout status deployment/web --timeout=10m',
  ]);
  assert.equal(avoids, ['shop/api', 'shop/web']);
  assert.is(afterCommands(files, commands), 'safe');
});

long(test)('a surge also gets past budgets that allow no eviction', () => {
  const files = filesOf(['shop/web', 'shop/api'].map((id) => served([1], { budget: { minAvailable: 1 } }, id)));
  const { result, preparation } = drainable(files, 'worker-1');
  assert.is(result, 'blocked');
  assert.is(afterCommands(files, preparation.commands), 'safe');
  assert.equal(json(files, 'waves', 'cluster.json', '--prepare').leftOut, []);
});

test('a node that is cordoned already is not cordoned again', () => {
  const cluster = JSON.parse(filesOf([served([1])])['cluster.json']);
  cluster.items.find(({ metadata }: Item) => metadata.name === 'worker-1').spec.unschedulable = true;
  assert.match(drainable({ 'cluster.json': JSON.stringify(cluster) }, 'worker-1').preparation.commands[0], 'rollout restart');
});

const quota = (hard: object, used: object): Item => ({
  apiVersion: 'v1',
  kind: 'ResourceQuota',
  metadata: { name: 'team', namespace: 'shop' },
  spec: { hard },
  status: { used },
});
const LIMITED = {
  containers: [
    { name: 'main', image: 'app:1', readinessProbe: { exec: {} }, resources: { requests: { memory: '1Gi' }, limits: { memory: '2Gi' } } },
  ],
};
const rolling = (limits: object) => ({ owner: { strategy: { type: 'RollingUpdate', rollingUpdate: limits } } });
const withClaim = served([1], { spec: { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] } });
const withSecondRevision = [
  ...served([1]),
  pod('shop/web-new', undefined, 'ReplicaSet/web-6f9', { app: 'web', 'pod-template-hash': '6f9' }),
];
withSecondRevision.at(-1).status = { phase: 'Pending' };

for (const [reason, items] of [
  ['is not a Deployment', served([1], { kind: 'StatefulSet' })],
  ['stops the old pod first', served([1], { owner: { strategy: { type: 'Recreate' } } })],
  ['stops the old pod first', served([1], rolling({ maxSurge: 0, maxUnavailable: 1 }))],
  ['stops the old pod first', served([1], rolling({ maxSurge: 1, maxUnavailable: 1 }))],
  ['is paused', served([1], { owner: { paused: true } })],
  [
    'a volume',
    [...withClaim, { apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { namespace: 'shop', name: 'data' }, spec: {} }],
  ],
  ['shop/data does not exist', withClaim],
  ['a volume', served([1], { spec: { volumes: [{ name: 'data', hostPath: { path: '/srv' } }] } })],
  ['emptyDir', served([1], { spec: DATA })],
  ['asks not to be disrupted', served([1], { podAnnotations: { 'karpenter.sh/do-not-disrupt': 'true' } })],
  ['middle of a rollout', withSecondRevision],
  ['no readinessProbe', served([1], { probe: false })],
  ['ResourceQuota team', [...served([1]), quota({ pods: '1' }, { pods: '1' })]],
  ['ResourceQuota team', [...served([1], { spec: LIMITED }), quota({ 'limits.memory': '3Gi' }, { 'limits.memory': '2Gi' })]],
  ['no better off', served([1], { spec: { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } } })],
] as const)
  test(`no surge is advised: ${reason}`, () => {
    const { commands, obstacles } = preparationOf([...items]);
    assert.equal(commands, []);
    assert.match(obstacles[0].reason, reason);
  });

test('an input without container statuses may have left the probe out, so the surge has a caveat', () => {
  const items = served([1], { probe: false });
  delete items[1].status.containerStatuses;
  assert.match(
    run(filesOf([items]), 'drainable', 'worker-1', 'cluster.json').stdout,
    /rollout status .*\nCaveat: without a readinessProbe/,
  );
});

test('a quota with room for one more pod prevents no surge', () => {
  const items = [
    ...served([1], { spec: LIMITED }),
    quota({ 'limits.memory': '4Gi', services: '1' }, { 'limits.memory': '2Gi', services: '1' }),
  ];
  assert.equal(preparationOf(items).avoids, ['shop/web']);
});

long(test)('a workload that cannot move does not hold up the others', () => {
  const pinned = served([1], { spec: { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } } }, 'shop/pinned');
  assert.equal(preparationOf(pinned, served([1])).avoids, ['shop/web']);
});

const job = (podAnnotations?: object) => {
  const items = app('shop/migrate', [1], { kind: 'Job', podAnnotations, spec: { restartPolicy: 'Never' } });
  if (!podAnnotations) items[0].spec.backoffLimit = 0;
  return items;
};

for (const [which, items] of Object.entries({
  'would not be retried': job(),
  'asks not to be disrupted': job({ 'karpenter.sh/do-not-disrupt': 'true' }),
}))
  test(`the drain waits for a Job that ${which}`, () => {
    const files = filesOf([items]);
    const { result, preparation } = drainable(files, 'worker-1');
    assert.is(result, 'data loss');
    assert.equal(preparation.commands, [
      'kubectl cordon worker-1',
      'kubectl -n shop wait --for=condition=Complete job/migrate --timeout=1h',
    ]);
    assert.is(afterCommands(files, preparation.commands), 'safe');
    assert.is(json(files, 'waves', 'cluster.json').leftOut.length, 1);
    const prepared = json(files, 'waves', 'cluster.json', '--prepare');
    assert.equal([prepared.result, prepared.leftOut, prepared.preparation.avoids], ['safe', [], ['shop/migrate']]);
  });

const POSTGRES = [
  ...[1, 2, 3].map((number) => pod(`db/main-${number}`, `worker-${number}`, 'Cluster/main', { 'cnpg.io/cluster': 'main' })),
  {
    apiVersion: 'postgresql.cnpg.io/v1',
    kind: 'Cluster',
    metadata: { name: 'main', namespace: 'db' },
    spec: { enablePDB: false },
    status: { currentPrimary: 'main-1' },
  },
];

long(test)('a primary that no budget holds is moved before its node is drained', () => {
  const files = filesOf([POSTGRES]);
  const { result, preparation } = drainable(files, 'worker-1');
  assert.is(result, 'downtime');
  assert.equal(preparation.commands, [
    'kubectl cnpg promote main main-2 -n db',
    "kubectl -n db wait clusters.postgresql.cnpg.io/main --for=jsonpath='{.status.currentPrimary}'=main-2 --timeout=30m",
  ]);
  assert.is(afterCommands(files, preparation.commands), 'safe');
  assert.is(drainable(files, 'worker-2').result, 'safe');
});

test('waves --prepare moves a primary once, to a node that is not maintained', () => {
  const { stdout } = run(filesOf([POSTGRES]), 'waves', 'worker-1', 'worker-2', 'cluster.json', '--prepare', '--emit', 'plan');
  assert.equal(stdout.match(/cnpg promote \S+ \S+/g), ['cnpg promote main main-3']);
});

long(test)('waves names what --prepare may avoid, and with it only what nothing prevents', () => {
  const files = filesOf([served([1]), served([2], { kind: 'StatefulSet' }, 'shop/db')]);
  const plain = run(files, 'waves', 'cluster.json').stdout;
  assert.match(plain, /^--prepare may avoid: shop\/web is/m);
  assert.match(plain, /^No order avoids: shop\/db is [^;]*\.$/m);
  const { unavoidable, preparation } = json(files, 'waves', 'cluster.json', '--prepare');
  assert.equal(preparation.avoids, ['shop/web']);
  assert.equal([...new Set(unavoidable.map(({ target }: Item) => target))], ['shop/db']);
});

for (const [what, file] of [
  ['plan', 'plan.yaml'],
  ['shell', 'plan.sh'],
  ['ansible', 'play.yml'],
])
  longExcept(test, ['plan'])(`lint finds no outage in the ${what} of waves --prepare`, () => {
    const files = filesOf([served([1]), served([3], {}, 'shop/api')]);
    const outages = (...args: string[]) => {
      const { stdout } = run(files, 'waves', 'cluster.json', '--emit', what, ...args);
      return json({ ...files, [file]: stdout }, 'lint', file, 'cluster.json').findings.filter(
        ({ rule }: Item) => rule === 'outage/service-unreachable',
      );
    };
    assert.ok(outages().length > 0);
    assert.equal(outages('--prepare'), []);
  });

long(test)('the only API server stops after the pods that left its node are Ready', () => {
  const items = served([1]);
  items[1].spec.nodeName = 'master-1';
  const files = filesOf([[node('master-1')], items]);
  const secondsOf = (...args: string[]) =>
    json(files, 'waves', 'master-1', 'cluster.json', ...args).waves[0].harms.flatMap(({ target, seconds }: Item) =>
      target === 'shop/web' ? seconds : [],
    );
  assert.equal(secondsOf(), [3]);
  assert.equal(secondsOf('--prepare'), []);
});

test.run();
