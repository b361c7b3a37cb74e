/** Labels that a plan changes, and the pod network routes that depend on them. Times are derived by hand. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';
import { simulate } from '../../../src/advice/mitigations/simulate.js';
import { intervals, simulateTexts } from './story.js';
import { long } from '../../long.js';

const HEAD = 'apiVersion: premortem.dev/v1alpha1\nmetadata: { name: a }\n';
const MASTER = '{ node-role.kubernetes.io/master: "", node-role.kubernetes.io/control-plane: "" }';
const cluster = ({ labels = MASTER, selector = '{ node-role.kubernetes.io/master: "" }', installer = 'kubeadm', workers = '{}' }) =>
  `${HEAD}kind: ClusterInventory
spec:
  kubernetesVersion: v1.23.17
  nodes:
    - { name: cp, count: 3, roles: [control-plane], labels: ${labels} }
    - { name: worker, count: 97, labels: ${workers} }
  networking: { cni: calico, routeReflectors: { nodeSelector: ${selector} } }
${installer === '' ? '' : `  controlPlane: { installer: ${installer} }`}
`;
const plan = (...steps: string[]) => `${HEAD}kind: ChangePlan\nspec:\n  steps:\n${steps.map((step) => `    - ${step}\n`).join('')}`;
const UPGRADE = '{ id: up, action: upgrade, component: control-plane, to: v1.24.17, duration: 6m }';
const network = (inventory: string, ...steps: string[]) => {
  const timeline = simulateTexts(inventory, plan(...steps));
  return { timeline, when: intervals(timeline, 'pod-network') };
};

const test = suite('labels and routes');

test('kubeadm removes the label after its first control-plane node, and the route reflectors stay lost', () => {
  const { timeline, when } = network(cluster({}), UPGRADE);
  // Three nodes in six minutes: the first is done after two.
  assert.equal(when, { all: ['2:00 to no end, all'] });
  const [impact] = timeline.impacts.filter(({ kind }) => kind === 'pod-network');
  assert.is(impact!.certainty, 'certain');
  assert.is(impact!.nodes, 100);
  assert.equal(
    impact!.cause.map(({ hazard, place }) => hazard ?? place.pointer),
    ['upgrade/removed-label', '/0/spec/networking/routeReflectors/nodeSelector'],
  );
});

test('restoring the node label ends the pod network outage', () => {
  const back = '{ id: back, action: label, nodes: { role: control-plane }, label: "node-role.kubernetes.io/master=", duration: 10s }';
  const { timeline, when } = network(cluster({}), UPGRADE, back);
  assert.equal(when, { all: ['2:00 to 6:10, all'] });
  assert.match(timeline.impacts.find(({ kind }) => kind === 'pod-network')!.endedBy ?? '', /back sets the label/);
});

long(test)('route reflectors survive with another label or another installer', () => {
  assert.equal(network(cluster({ selector: '{ node-role.kubernetes.io/control-plane: "" }' }), UPGRADE).when, {});
  assert.equal(network(cluster({ installer: 'kops' }), UPGRADE).when, {});
  assert.equal(network(cluster({}), UPGRADE.replace('control-plane', 'kube-apiserver')).when, {});
  assert.equal(network(cluster({}), UPGRADE.replace('v1.24.17', 'v1.23.18')).when, {});
});

test('an unknown installer is reported as a deciding fact', () => {
  const { timeline } = network(cluster({ installer: '' }), UPGRADE);
  assert.is(timeline.impacts.find(({ kind }) => kind === 'pod-network')!.certainty, 'likely');
  const pivot = timeline.pivots.find(({ fact }) => fact.includes('controlPlane.installer'))!;
  assert.equal(
    pivot.values.map(({ value, worst }) => [value, worst]),
    [
      ['kubeadm', null],
      ['something else', 0],
    ],
  );
});

test('the pod network survives while one node keeps the route reflector label', () => {
  const own = cluster({ selector: '{ reflector: "yes" }', labels: '{ reflector: "yes" }' });
  const off = (node: string) => `{ id: off-${node}, action: label, node: ${node}, label: reflector-, duration: 10s }`;
  assert.equal(network(own, off('cp-1'), off('cp-2')).when, {});
  assert.equal(network(own, off('cp-1'), off('cp-2'), off('cp-3')).when, { all: ['0:30 to no end, all'] });
  const group = cluster({ selector: '{ reflector: "yes" }', labels: '{}', workers: '{ reflector: "yes" }' });
  assert.equal(network(group, off('worker-7')).when, {});
  assert.equal(network(group, '{ id: all, action: label, nodes: [worker], label: reflector-, duration: 10s }').when, {
    all: ['0:10 to no end, all'],
  });
});

test('unknown node labels are not treated as absent', () => {
  const unknown = cluster({}).replace(/, labels: \{\} \}/, ' }');
  assert.equal(network(unknown, UPGRADE).when, {});
});

test('proposes a dedicated route reflector label, or restoring the old one', () => {
  const { timeline } = network(cluster({}), UPGRADE);
  const own = timeline.counterfactuals.find(({ change }) => change.startsWith('select the route reflectors by a dedicated label'))!;
  assert.is(own.remains['pod-network'] ?? 0, 0);
  const back = timeline.counterfactuals.find(({ change }) => change.startsWith('restore node-role.kubernetes.io/master'))!;
  assert.is(back.helps, true);
  assert.is(back.remains['pod-network'], 245_000);
});

test('stopping before the label is restored is worse than continuing', () => {
  const back = '{ id: back, action: label, nodes: { role: control-plane }, label: "node-role.kubernetes.io/master=", duration: 10s }';
  const [pair] = read([parseInput({ file: 'a.yaml', text: `${cluster({})}---\n${plan(UPGRADE, back)}` })]).pairs;
  const [stop] = simulate(pair.inventory, pair.plan, { answers: true }).answers.stops;
  assert.equal([stop.step, stop.worse, stop.byStopping], ['up', true, ['pod-network']]);
});

const selecting = (labels: string, selector: string) => `${HEAD}kind: ClusterInventory
spec:
  kubernetesVersion: v1.23.17
  controlPlane: { installer: kubeadm }
  nodes: [{ name: cp-1, roles: [control-plane], taints: [], labels: ${labels} }, { name: w-1, labels: { disk: ssd } }]
  workloads: [{ name: web, kind: Deployment, replicas: 1, nodeSelector: ${selector}, pods: [{ name: web-1, node: cp-1 }] }]
`;
const DRAIN = ['{ id: drain, action: drain, node: cp-1, wait: 2m }', '{ id: uncordon, action: uncordon, node: cp-1 }'];
/** Whether each period of Pending pods is endless. */
const pending = (inventory: string, ...steps: string[]) =>
  simulateTexts(inventory, plan(...steps)).impacts.flatMap(({ kind, to }) => (kind === 'pods-pending' ? [to === null] : []));

test('a pod that selects a label which the upgrade removes stays Pending after the uncordon', () => {
  const inventory = selecting(MASTER, '{ node-role.kubernetes.io/master: "" }');
  assert.equal(pending(inventory, ...DRAIN), [false]);
  assert.equal(pending(inventory, UPGRADE, ...DRAIN), [true]);
});

test('a node that loses a selected label takes no pod', () => {
  const inventory = selecting('{ disk: ssd }', '{ disk: ssd }');
  assert.equal(pending(inventory, ...DRAIN), []);
  assert.equal(pending(inventory, '{ id: unlabel, action: label, node: w-1, label: disk- }', ...DRAIN), [false]);
});

test.run();
