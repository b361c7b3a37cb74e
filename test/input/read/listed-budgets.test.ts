/** Which inputs show that a workload has no PodDisruptionBudget. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { app, drainCommand, json, run, WORKERS } from '../../engine/decision/cluster.js';
import { node, snapshot, workload } from '../../maintenance/gate/cluster.js';
import { long } from '../../long.js';

const test = suite('inputs without PodDisruptionBudgets');

const ITEMS = [
  ...WORKERS.map((name) => node(name)),
  ...workload('DaemonSet', 'kube-system/kube-proxy', WORKERS, { 'k8s-app': 'kube-proxy' }, 'registry.k8s.io/kube-proxy:v1.34.0'),
  ...app('shop/web', [1, 2]),
];
const OTHER = app('shop/other', [3, 4], { budget: { maxUnavailable: 1 } });
const BUDGET = OTHER.at(-1);
const list = (items, kind = 'List') => JSON.stringify({ apiVersion: kind === 'PodDisruptionBudgetList' ? 'policy/v1' : 'v1', kind, items });
const WITHOUT_BUDGET = [...ITEMS, ...OTHER.slice(0, -1)];
const ofKinds = (...kinds) => list(WITHOUT_BUDGET.filter(({ kind }) => kinds.includes(kind)));
const DUMP = { 'nodes.json': ofKinds('Node'), 'dump.json': ofKinds('Pod', 'Service', 'DaemonSet', 'Deployment', 'ReplicaSet') };
const inventory = (spec) =>
  JSON.stringify({ apiVersion: 'premortem.dev/v1alpha1', kind: 'ClusterInventory', metadata: { name: 'lab' }, spec });

const isAboutBudgets = ({ message }) => message.includes('does not show PodDisruptionBudgets');
const resultOf = (files, name = 'worker-1') => json(files, 'drainable', name, ...Object.keys(files)).nodes[0].result;

for (const [title, files] of Object.entries({
  'kubectl get all': DUMP,
  'kubectl get with chosen kinds': {
    'dump.json': list(WITHOUT_BUDGET.map((item) => ({ ...item, metadata: { ...item.metadata, resourceVersion: '7' } }))),
  },
  'a List without any resourceVersion': { 'dump.json': list(WITHOUT_BUDGET) },
  'kubectl get nodes,pods': { 'dump.json': ofKinds('Node', 'Pod') },
  'a cluster-info dump': {
    'dump.json': [
      list(
        ITEMS.filter(({ kind }) => kind === 'Node'),
        'NodeList',
      ),
      ...['default', 'kube-public', 'kube-system', 'shop'].flatMap((namespace) =>
        ['ReplicationController', 'Service', 'DaemonSet', 'Deployment', 'Pod'].map((kind) =>
          list(
            ITEMS.filter((item) => item.kind === kind && item.metadata.namespace === namespace),
            `${kind}List`,
          ),
        ),
      ),
    ].join('\n'),
  },
  'an empty List beside it': { ...DUMP, 'pdb.json': list([]) },
  'one budget beside it': { ...DUMP, 'pdb.json': JSON.stringify(BUDGET) },
  'an inventory about something else beside it': { ...DUMP, 'facts.json': inventory({ rebootDuration: '3m' }) },
  'an empty answer for one namespace': {
    ...DUMP,
    'pdb.txt': '$ kubectl get pdb\nNo resources found\n$ kubectl version\nServer Version: v1.34.0\n',
  },
  'an empty answer to a selector': {
    ...DUMP,
    'pdb.txt': '$ kubectl get pdb -A -l a=b\nNo resources found\n$ kubectl version\nServer Version: v1.34.0\n',
  },
}))
  test(`${title} leaves a drain unknown`, () => {
    const [{ result, harms }] = json(files, 'drainable', 'worker-1', ...Object.keys(files)).nodes;
    assert.equal([result, harms.filter((harm) => harm.result === 'unknown').map(isAboutBudgets)], ['unknown', [true]]);
  });

for (const [title, files] of Object.entries({
  'a snapshot': { 'dump.json': JSON.stringify(snapshot(ITEMS, 0, { 'poddisruptionbudgets.policy': 'empty' })) },
  'a List with a budget': { 'dump.json': list([...ITEMS, ...OTHER]) },
  'a dump that ends with an empty list': { 'dump.json': `${list(WITHOUT_BUDGET)}\n${list([], 'PodDisruptionBudgetList')}` },
  'a List of budgets': { ...DUMP, 'pdb.json': list([BUDGET]) },
  'an empty PodDisruptionBudgetList': { ...DUMP, 'pdb.json': list([], 'PodDisruptionBudgetList') },
  'a transcript of the request': {
    ...DUMP,
    'pdb.txt': '$ kubectl get pdb -A\nNo resources found\n$ kubectl version\nServer Version: v1.34.0\n',
  },
  'a written inventory': {
    'lab.json': inventory({
      nodes: WORKERS.map((name) => ({ name })),
      workloads: [
        {
          namespace: 'shop',
          name: 'web',
          kind: 'Deployment',
          replicas: 2,
          pods: [1, 2].map((n) => ({ name: `web-${n}`, node: `worker-${n}` })),
        },
      ],
    }),
  },
}))
  test(`${title} settles that`, () => assert.is(resultOf(files), 'safe'));

test('a node without a pod to evict is safe', () => assert.is(resultOf({ 'dump.json': list(ITEMS) }, 'worker-3'), 'safe'));

test('tables leave the budgets and the volumes of evicted pods unknown', () => {
  const nodes = 'NAME   STATUS   ROLES   AGE   VERSION\n' + WORKERS.map((name) => `${name}   Ready   <none>   9d   v1.34.0\n`).join('');
  const row = (namespace, name, number) => `${namespace}   ${name}   1/1   Running   0   9d   10.0.${number}.5   worker-${number}\n`;
  const pods = [
    'NAMESPACE   NAME   READY   STATUS   RESTARTS   AGE   IP   NODE\n',
    ...[1, 2, 3, 4].map((number) => row('kube-system', `kube-proxy-bcdf${'ghjk'[number - 1]}`, number)),
    ...[1, 2].map((number) => row('shop', `web-7d9f8b6c54-bcdf${'gh'[number - 1]}`, number)),
  ].join('');
  const files = { 'nodes.txt': nodes, 'pods.txt': pods };
  const { harms } = json(files, 'drainable', 'worker-1', 'nodes.txt', 'pods.txt').nodes[0];
  assert.equal([harms.some(isAboutBudgets), harms.some(({ message }) => message.includes('does not show volumes'))], [true, true]);
  assert.is(resultOf(files, 'worker-3'), 'safe');
});

test('drainable prints what settles the doubt', () => {
  assert.match(run(DUMP, 'drainable', 'worker-1', '.').stdout, /kubectl\s+get\s+--raw\s+\/apis\/policy\/v1\/poddisruptionbudgets/);
});

long(test)('waves writes no script, and lint has the same doubt only for an eviction', () => {
  const { status, stdout } = run(DUMP, 'waves', '.', '--emit', 'shell');
  assert.equal([status, stdout], [1, '']);
  const isDoubted = (command) =>
    json(DUMP, 'lint', '.', '--run', command).findings.some((one) => one.severity === 'warning' && isAboutBudgets(one));
  const commands = [drainCommand('worker-1'), `${drainCommand('worker-1')} --disable-eviction`, 'kubectl cordon worker-1'];
  assert.equal(commands.map(isDoubted), [true, false, false]);
});

test.run();
