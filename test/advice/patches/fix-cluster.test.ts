/** `fix` on a snapshot without a plan, and the same changes in `drainable`. */
import { spawnSync } from 'node:child_process';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { DATA, drainable, filesOf, json, run, snapshotOf } from '../../engine/decision/cluster.js';
import { type Item, node, pod, unready } from '../../maintenance/gate/cluster.js';
import { APART, autoscaler, fix, fixOf, PROBE, SLEEP, server } from './cluster.js';
import { long } from '../../long.js';

const test = suite('fix on a cluster');

const BUDGET = 'kubectl -n shop create poddisruptionbudget web --max-unavailable=1 --selector=app=web';
const SCALE = 'kubectl -n shop scale deployment/web --replicas=2';
const WAIT = 'kubectl -n shop rollout status deployment/web --timeout=10m';

const verbs = ({ commands }: Item) => commands.map((command: string) => command.split(' ')[3]).join(' ');
const podSpecOf = ({ patches }: Item) => patches.find(({ patch }: Item) => patch?.spec.template).patch.spec.template.spec;
const reasonOf = (...apps: Item[][]) => {
  const { changes, remaining, status } = fixOf(...apps);
  assert.equal([changes, status], [[], 1]);
  return remaining.find(({ target, result }: Item) => target === 'shop/web' && result !== 'data loss').reason;
};

test('replicas on one node get a budget, and nothing else', () => {
  const { status, version, changes, remaining, summary } = fixOf(server('shop/web', [1, 1]), server('shop/api', [1, 2]));
  assert.equal([status, version, remaining, summary], [0, 1, [], { nodes: 4, safeBefore: 3, safeAfter: 4 }]);
  assert.equal(
    changes.map(({ workload, commands }: Item) => [workload, commands]),
    [['shop/web', [BUDGET]]],
  );
  assert.equal(changes[0].removes[0].nodes, ['worker-1']);
});

test('a tolerated harm, or one of another node, needs no change', () => {
  const files = filesOf([server('shop/web', [1])]);
  for (const args of [['--tolerate', 'shop/web=any'], ['worker-2'], ['-l', 'kubernetes.io/hostname=worker-2']]) {
    const { status, changes } = fix(files, ...args);
    assert.equal([status, changes], [0, []]);
  }
  assert.match(
    run(files, 'fix', 'worker-2', 'cluster.json').stdout,
    '1 of 1 node can be drained now, each on its own. No change is needed.',
  );
  assert.is(run(files, 'fix', 'worker-9', 'cluster.json').status, 2);
});

long(test)('a single replica gets a second one and a budget, unless anti-affinity keeps them apart', () => {
  const [change] = fixOf(server('shop/web', [1])).changes;
  assert.equal(change.commands, [SCALE, WAIT, BUDGET]);
  assert.match(change.caveats[0], 'declared by the annotation premortem.dev/scalable');
  assert.equal(fixOf(server('shop/web', [1], { spec: APART('web') })).changes[0].commands, [SCALE, WAIT]);
});

long(test)('an autoscaler gets the second replica as its minimum', () => {
  const [change] = fixOf(server('shop/web', [1], { isUndeclared: true }), autoscaler('shop/web', { maxReplicas: 5 })).changes;
  assert.equal(change.commands, [
    `kubectl -n shop patch horizontalpodautoscaler/web -p '{"spec":{"minReplicas":2}}'`,
    `kubectl -n shop wait deployment/web --for=jsonpath='{.status.readyReplicas}'=2 --timeout=10m`,
    BUDGET,
  ]);
  assert.equal(change.caveats, ['Several pods may run: HorizontalPodAutoscaler web allows 5 replicas.']);
});

long(test)('what may not run twice is not scaled', () => {
  const managed = server('shop/web', [1]);
  managed[0].metadata.ownerReferences = [{ apiVersion: 'example.org/v1', kind: 'Shop', name: 'x', controller: true }];
  const keda = autoscaler('shop/web', { maxReplicas: 5 }, { ownerReferences: [{ kind: 'ScaledObject', name: 'web' }] });
  const hostPort = { ...PROBE, ...SLEEP, ports: [{ name: 'web', containerPort: 8080, hostPort: 80 }] };
  const cases: [Item[][], string][] = [
    [[server('shop/web', [1], { isUndeclared: true, workload: { strategy: { type: 'Recreate' } } })], 'no evidence'],
    [[server('shop/web', [1], { kind: 'StatefulSet' })], 'no evidence'],
    [[server('shop/web', [1], { spec: DATA })], 'keeps data'],
    [[server('shop/web', [1], { isUndeclared: true, container: hostPort })], 'no evidence'],
    [[server('shop/web', [1], { spec: { nodeSelector: { 'kubernetes.io/hostname': 'worker-1' } } })], 'no other node may run its pods'],
    [[server('shop/web', [1]), autoscaler('shop/web', { maxReplicas: 1 })], 'at the maxReplicas'],
    [[server('shop/web', [1]), keda], 'set by a ScaledObject'],
    [[managed], 'set by a Shop'],
  ];
  for (const [apps, reason] of cases) assert.match(reasonOf(...apps), reason);
});

test('the budget has the whole selector and a free name', () => {
  const matchExpressions = [
    { key: 'tier', operator: 'In', values: ['front', 'edge'] },
    { key: 'canary', operator: 'DoesNotExist' },
  ];
  const web = server('shop/web', [1, 1], {
    labels: { tier: 'front' },
    workload: { selector: { matchLabels: { app: 'web' }, matchExpressions } },
  });
  const namesake = server('shop/api', [2, 3], { budget: { maxUnavailable: 1 } });
  namesake.at(-1).metadata = { name: 'web', namespace: 'shop' };
  assert.equal(fixOf(web, namesake).changes[0].commands, [
    `kubectl -n shop create poddisruptionbudget web-deployment --max-unavailable=1 --selector='app=web,tier in (front,edge),!canary'`,
  ]);
});

test('a selector that matches other pods gets a spread constraint instead of a budget', () => {
  const finished = pod('shop/migrate-x', 'worker-2', 'Job/migrate', { app: 'web' });
  finished.status.phase = 'Succeeded';
  const [change] = fixOf(server('shop/web', [1, 1]), [finished]).changes;
  assert.is(verbs(change), 'patch rollout');
  assert.equal(podSpecOf(change).topologySpreadConstraints, [
    {
      topologyKey: 'kubernetes.io/hostname',
      maxSkew: 1,
      whenUnsatisfiable: 'DoNotSchedule',
      nodeTaintsPolicy: 'Honor',
      labelSelector: { matchLabels: { app: 'web' } },
      matchLabelKeys: ['pod-template-hash'],
    },
  ]);
});

test('a budget that allows too much is not joined by a second one', () => {
  assert.equal(fixOf(server('shop/web', [1, 1], { budget: { minAvailable: 0 } })).changes[0].summary, ['spread its pods over nodes']);
});

test('no budget is added that would block a drain', () => {
  const broken = server('shop/web', [1, 2]);
  unready(broken[2]);
  assert.match(reasonOf(broken), 'only 1 of its 2 replicas is Ready');
  const large = (cpu: string) => ({ ...PROBE, ...SLEEP, resources: { requests: { cpu } } });
  const filler = server('shop/filler', [2, 3, 4], { container: large('7'), service: false });
  assert.match(reasonOf(server('shop/web', [1, 1], { container: large('3') }), filler), /gets worse: .*allows no evictions/);
});

long(test)('a replica that takes the room of another workload is not added', () => {
  const large = { ...PROBE, ...SLEEP, resources: { requests: { cpu: '5' } } };
  const others = [2, 3].map((worker) => server(`shop/batch-${worker}`, [worker], { container: large, service: false }));
  const full = fixOf(server('shop/web', [1], { container: large }), ...others, server('shop/cart', [4, 4]));
  assert.equal(
    full.changes.map(({ workload }: Item) => workload),
    ['shop/cart'],
  );
  assert.match(full.remaining[0].reason, /gets worse: all pods of shop\/batch-\d stay Pending/);
});

test('budgets that allow nothing are relaxed, each on its own, unless an operator owns them', () => {
  const owned = server('shop/db', [1, 2], { budget: { maxUnavailable: 0 }, kind: 'StatefulSet' });
  owned.at(-1).metadata = { ...owned.at(-1).metadata, ownerReferences: [{ apiVersion: 'example.org/v1', kind: 'Db', name: 'db' }] };
  const { changes, remaining } = fixOf(server('shop/web', [1, 3], { budget: { minAvailable: '100%' } }), owned);
  assert.equal(
    changes.flatMap(({ commands }: Item) => commands),
    [`kubectl -n shop patch poddisruptionbudget/web -p '{"spec":{"minAvailable":null,"maxUnavailable":1}}'`],
  );
  assert.equal(changes[0].removes[0].nodes, ['worker-1', 'worker-3']);
  assert.equal(
    remaining.map(({ target, reason }: Item) => [target, reason]),
    [['shop/db', 'it has a budget that an operator owns, and would restore']],
  );
});

long(test)('the budget of a single replica is kept, and the workload is scaled', () => {
  assert.equal(fixOf(server('shop/web', [1], { budget: { minAvailable: 1 } })).changes[0].commands, [SCALE, WAIT]);
  assert.match(reasonOf(server('shop/web', [1], { budget: { minAvailable: 1 }, kind: 'StatefulSet' })), 'no evidence');
});

test('a probe connects to the target port, and a surging rollout comes before the second replica', () => {
  const [change] = fixOf(server('shop/web', [1], { container: {}, spec: { terminationGracePeriodSeconds: 3 } })).changes;
  assert.is(verbs(change), 'patch rollout scale rollout create');
  assert.equal(podSpecOf(change), {
    containers: [
      { name: 'main', readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2 }, lifecycle: { preStop: { sleep: { seconds: 5 } } } },
    ],
    terminationGracePeriodSeconds: 8,
  });
  assert.match(change.caveats[0], 'a budget does not protect it. An open port does not prove');
});

test('the sleep action needs 1.30 on every node', () => {
  const [change] = fixOf(server('shop/web', [1, 1], { container: PROBE }), [node('worker-5', 'v1.29.9')]).changes;
  assert.equal(change.commands, [BUDGET]);
  assert.match(change.caveats[0], 'may lack the program sleep');
});

long(test)('a template is left alone if its rollout would be downtime, or is paused', () => {
  const [recreated] = fixOf(server('shop/web', [1, 1], { container: PROBE, workload: { strategy: { type: 'Recreate' } } })).changes;
  assert.equal(recreated.commands, [BUDGET]);
  const [paused] = fixOf(server('shop/web', [1, 1], { container: PROBE, workload: { paused: true } })).changes;
  assert.equal(paused.commands, [BUDGET]);
  assert.match(paused.caveats[0], 'no preStop sleep, because it is paused');
  const elected = server('shop/web', [1], { container: { ...PROBE, args: ['--leader-elect'] }, kind: 'StatefulSet' });
  assert.is(verbs(fixOf(elected).changes[0]), 'scale rollout patch rollout create');
});

test('only --notes rolls out a workload without a harm', () => {
  const files = filesOf([server('shop/web', [1, 2], { container: PROBE })]);
  assert.equal(fix(files).changes, []);
  const change = fix(files, '--notes').changes.find(({ workload }: Item) => workload === 'shop/web');
  assert.is(verbs(change), 'patch rollout create');
});

test('the tool that would undo a live patch is named', () => {
  const owned = (metadata: object) => {
    const items = server('shop/web', [1]);
    Object.assign(items[0].metadata, metadata);
    return filesOf([items], { workloads: [{ namespace: 'shop', name: 'web', scalable: true }] });
  };
  const flux = owned({ labels: { 'kustomize.toolkit.fluxcd.io/name': 'apps', 'kustomize.toolkit.fluxcd.io/namespace': 'flux-system' } });
  assert.match(run(flux, 'fix', 'cluster.json').stdout, 'deployed by Flux Kustomization flux-system/apps, which would undo a live patch');
  assert.equal(fix(owned({ annotations: { 'meta.helm.sh/release-name': 'store' } })).changes[0].owners, ['Helm release shop/store']);
  const argo = owned({ annotations: { 'argocd.argoproj.io/tracking-id': 'store:apps/Deployment:shop/web' } });
  assert.equal(fix(argo).changes[0].owners, ['Argo CD Application store']);
});

test('the output runs with bash -e, whatever the names are', () => {
  const hostile = ['shop/a\necho INJECTED', "shop/$(echo INJECTED)'", 'shop/--all'].map((id) => server(id, [1]));
  const labelled = server('shop/b', [2], { labels: { x: '`echo INJECTED`\n' } });
  const { stdout, status } = run(filesOf([server('shop/web', [1]), labelled, ...hostile]), 'fix', 'cluster.json');
  const shell = spawnSync('bash', ['-e'], { input: `kubectl() { echo "kubectl $*"; }\n${stdout}`, encoding: 'utf8' });
  assert.equal([status, shell.status, shell.stderr, shell.stdout], [1, 0, '', `${[SCALE, WAIT, BUDGET].join('\n')}\n`]);
});

test('without a list of budgets, the script stops if the namespace has one', () => {
  const items = JSON.parse(snapshotOf([server('shop/web', [1, 1])])).items.filter(({ kind }: Item) => kind !== 'PodDisruptionBudget');
  const { stdout } = run({ 'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) }, 'fix', 'cluster.json');
  const statusWith = (listed: string) => spawnSync('bash', ['-e'], { input: `kubectl() { echo ${listed}; }\n${stdout}` }).status;
  assert.equal([statusWith(''), statusWith('poddisruptionbudget.policy/x')], [0, 1]);
});

test('options for a cluster are refused with a plan, and --write needs manifests', () => {
  const files = filesOf([server('shop/web', [1])]);
  assert.match(run(files, 'fix', 'cluster.json', '--run', 'true', '-f', 'json').stderr, '--format is for a cluster without a plan');
  assert.match(run(files, 'fix', 'cluster.json', '--write').stderr, '--write needs a plan or manifests');
  assert.is(run({ 'cluster.json': snapshotOf([]).slice(0, -500) }, 'fix', 'cluster.json').status, 2);
});

test('drainable prints the commands for the named node in every format', () => {
  const files = filesOf([server('shop/web', [1, 1]), server('shop/api', [2])]);
  const { forGood, advice } = drainable(files, 'worker-1');
  assert.equal(
    forGood.changes.map(({ commands }: Item) => commands),
    [[BUDGET]],
  );
  assert.equal(advice[0].fixes, ['Fix: see "For good".']);
  assert.match(run(files, 'drainable', 'worker-1', 'cluster.json').stdout, `\n  ${BUDGET}\n`);
  assert.match(run(files, 'drainable', 'worker-1', 'cluster.json', '-f', 'markdown').stdout, `\n\n    ${BUDGET}\n`);
  assert.is(drainable(files, 'worker-3').forGood, undefined);
});

test('nodes that are drained together get a budget for the replicas that they share', () => {
  const { nodes } = json(filesOf([server('shop/web', [1, 2])]), 'drainable', 'worker-1', 'worker-2', '--together', 'cluster.json');
  assert.equal(nodes[0].forGood.changes[0].commands, [BUDGET]);
});

test('nothing is verified on the only node', () => {
  const items = [node('worker-1'), ...server('shop/web', [1, 1]), ...server('shop/api', [1, 1], { budget: { minAvailable: 1 } })];
  const { stdout } = run(
    { 'cluster.json': JSON.stringify({ apiVersion: 'v1', kind: 'List', items }) },
    'drainable',
    'worker-1',
    'cluster.json',
  );
  assert.not.match(stdout, /verified/i);
  assert.match(stdout, 'No patch for shop/web: no other node may run its pods.');
});

test.run();
