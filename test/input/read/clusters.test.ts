/** How inputs are grouped into clusters. Inputs of different clusters are never merged silently. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read: clusters');

const node = (name: string, uid: string) => ({ apiVersion: 'v1', kind: 'Node', metadata: { name, uid }, spec: {}, status: {} });
const pod = (name: string, nodeName: string) => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default' },
  spec: { nodeName },
});
const list = (...items: readonly object[]) => JSON.stringify({ apiVersion: 'v1', kind: 'List', items });
const PLAN = (inventory?: string) =>
  JSON.stringify({
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ChangePlan',
    metadata: { name: 'p' },
    spec: { ...(inventory !== undefined && { inventory }), steps: [{ action: 'wait', duration: '1m' }] },
  });
const inventory = (name: string, ...nodes: readonly string[]) =>
  JSON.stringify({
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterInventory',
    metadata: { name },
    spec: { nodes: nodes.map((one) => ({ name: one })) },
  });

function join(files: Readonly<Record<string, string>>) {
  const all = read(Object.entries(files).map(([file, text]) => parseInput({ file, text })));
  // These dumps have no system pods, which is not what they test.
  const findings = all.findings.filter(({ identity }) => identity !== 'some namespaces');
  return {
    clusters: all.pairs.map(({ inventory: { name, nodes } }) => `${name}: ${nodes.map((one) => one.name).join(' ')}`),
    found: findings.map(({ rule, severity, message }) => `${rule} ${severity}: ${message}`),
    evidence: findings.map(({ evidence }) => evidence.map(({ place }) => `${place.file}${place.pointer}`)),
    believed: all.inventories.flatMap(({ believed }) => believed.map(({ text }) => text)),
  };
}
const TWO = 'input/contradiction error: these dumps seem to come from two clusters: ';

test('nodes with the same name and different UIDs are two clusters, reported with both locations', () => {
  const { found, evidence } = join({
    'a.json': list(node('n1', 'x'), node('n2', 'y')),
    'b.json': list(node('n1', 'z')),
    'plan.json': PLAN(),
  });
  assert.equal(found, [`${TWO}n1 has a different uid in each`]);
  assert.equal(evidence, [['a.json/0/items/0/metadata/name', 'b.json/0/items/0/metadata/name']]);
});

test('one recreated node indicates an old dump, not another cluster', () => {
  const { found } = join({
    'a.json': list(node('n1', 'x'), node('n2', 'y')),
    'b.json': list(node('n1', 'x'), node('n2', 'z')),
    'plan.json': PLAN(),
  });
  assert.equal(found, ['input/contradiction warning: n2 was recreated between two dumps: one dump is outdated']);
});

test('two node dumps with no common node and a control plane each are two clusters, but parts of one dump are not', () => {
  const master = (name: string) => ({ ...node(name, name), metadata: { name, labels: { 'node-role.kubernetes.io/control-plane': '' } } });
  const north = list(master('n1'), node('n2', 'x'));
  assert.equal(join({ 'a.json': north, 'b.json': list(master('s1'), node('s2', 'y')), 'plan.json': PLAN() }).found, [
    `${TWO.replace('error', 'warning')}each has a control plane, and they have no node in common`,
  ]);
  assert.equal(join({ 'a.json': list(master('n1'), master('n2')), 'b.json': list(node('n3', 'y')), 'plan.json': PLAN() }).found, []);
  assert.equal(join({ 'a.json': list(master('n1')), 'b.json': list(master('n2')), 'plan.json': PLAN() }).found, []);
});

test('the same nodes dumped twice are one cluster', () => {
  const { found, clusters } = join({ 'a.json': list(node('n1', 'x')), 'b.json': list(node('n1', 'x')), 'plan.json': PLAN() });
  assert.equal([found, clusters], [[], ['cluster: n1']]);
});

test('pods with no known node are reported as another cluster; pods on some unknown nodes get a warning', () => {
  const nodes = list(node('n1', 'x'));
  assert.equal(join({ 'n.json': nodes, 'p.json': list(pod('a', 'm1'), pod('b', 'm2')), 'plan.json': PLAN() }).found, [
    `${TWO}the pods run on m1, m2, and none of these is among the nodes`,
  ]);
  assert.equal(join({ 'n.json': nodes, 'p.json': list(pod('a', 'n1'), pod('b', 'm2')), 'plan.json': PLAN() }).found, [
    "input/reference warning: pods run on m2, which is not among the known nodes: the plan's effect on them is unknown",
  ]);
  assert.equal(join({ 'n.json': nodes, 'p.json': list(pod('a', 'n1')), 'plan.json': PLAN() }).found, []);
});

test('pods on members of a declared node group count as running on known nodes', () => {
  const written = JSON.stringify({
    apiVersion: 'premortem.dev/v1alpha1',
    kind: 'ClusterInventory',
    metadata: { name: 'c' },
    spec: { nodes: [{ name: 'w', count: 3 }] },
  });
  assert.equal(join({ 'i.json': written, 'p.json': list(pod('a', 'w-3')), 'plan.json': PLAN() }).found, []);
  assert.match(
    join({ 'i.json': written, 'p.json': list(pod('a', 'w-4')), 'plan.json': PLAN() }).found[0]!,
    /pods run on w-4, which is not among/,
  );
});

test('two kube-system namespaces, or two kubeadm cluster names, are two clusters', () => {
  const system = (uid: string) => list({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'kube-system', uid } });
  assert.equal(join({ 'a.json': system('1'), 'b.json': system('2'), 'plan.json': PLAN() }).found, [
    `${TWO}their kube-system namespaces differ`,
  ]);
  const kubeadm = (name: string) => `apiVersion: kubeadm.k8s.io/v1beta3\nkind: ClusterConfiguration\nclusterName: ${name}\n`;
  assert.equal(join({ 'a.yaml': kubeadm('north'), 'b.yaml': kubeadm('south'), 'plan.json': PLAN() }).found, [
    `${TWO}kubeadm calls one north and the other south`,
  ]);
});

test('sibling directories with their own node dumps are separate clusters, each with its nearest dumps', () => {
  const { clusters, found, believed } = join({
    'dumps/north/nodes.json': list(node('n1', 'x')),
    'dumps/north/more/pods.json': list(pod('a', 'n1')),
    'dumps/south/nodes.json': list(node('s1', 'y')),
    'dumps/south/pods.json': list(pod('b', 's1')),
    'plan.json': PLAN('dumps'),
  });
  assert.equal([clusters, found], [['north: n1', 'south: s1'], []]);
  assert.ok(believed.includes('dumps/north and dumps/south are separate clusters: each directory has its own node dump'));
});

test('directories that each hold one kind of dump are one cluster', () => {
  const { clusters, found } = join({
    'c/nodes/all.json': list(node('n1', 'x')),
    'c/pods/default.json': list(pod('a', 'n1')),
    'c/plan.json': PLAN(),
  });
  assert.equal([clusters, found], [['c: n1'], []]);
});

test('handwritten inventories with different names are two clusters, each with the dumps of its directory', () => {
  const { clusters, found } = join({
    'north/inventory.json': inventory('north', 'n1'),
    'north/nodes.json': list(node('n1', 'x')),
    'south/inventory.json': inventory('south', 's1'),
    'south/nodes.json': list(node('s1', 'y')),
    'plan.json': PLAN('*/*.json'),
  });
  assert.equal([clusters, found], [['north: n1', 'south: s1'], []]);
});

test('two handwritten inventories with the same name in different directories are not merged', () => {
  const { clusters } = join({ 'a/i.json': inventory('prod', 'n1'), 'b/i.json': inventory('prod', 's1'), 'plan.json': PLAN('?/i.json') });
  assert.equal(clusters, ['prod (a): n1', 'prod (b): s1']);
});

test('an inventory that is split over several documents is one cluster', () => {
  const { clusters } = join({
    'a/nodes.json': inventory('prod', 'n1'),
    'a/net.json': JSON.stringify({
      apiVersion: 'premortem.dev/v1alpha1',
      kind: 'ClusterInventory',
      metadata: { name: 'prod' },
      spec: { networking: { cni: 'calico' } },
    }),
    'plan.json': PLAN('a'),
  });
  assert.equal(clusters, ['prod: n1']);
});

test('inputs in subdirectories of a plan are used, whatever the working directory', () => {
  const plan =
    'apiVersion: premortem.dev/v1alpha1\nkind: ChangePlan\nmetadata: { name: p }\nspec: { steps: [{ action: cordon, node: m1 }] }\n';
  const dump = JSON.stringify({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'm1' } });
  for (const from of ['', 'prod/', '/srv/prod/']) {
    const files = { [`${from}plan.yaml`]: plan, [`${from}dumps/nodes.json`]: dump, '../elsewhere.json': dump.replace('m1', 'm2') };
    const { pairs } = read(Object.entries(files).map(([file, text]) => parseInput({ file, text })));
    assert.equal(
      pairs.map(({ inventory }) => inventory.nodes.map(({ name }) => name)),
      [['m1']],
      from,
    );
  }
});

test.run();
