/** Upgrades that begin when a plan applies a Plan of the system-upgrade-controller. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { actionsOf, type Step } from '../../../src/model/plan.js';
import { read } from '../../../src/input/load/read.js';
import { parseInput } from '../../../src/input/read/parse.js';

const test = suite('read/plan: the system-upgrade-controller');

const head = (kind: string, spec: object) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'x' }, spec });
const versions = { kubeletVersion: 'v1.31.4+k3s1', kubeProxyVersion: 'v1.31.4+k3s1' };
const nodes = [
  ...['cp-1', 'cp-2', 'cp-3'].map((name) => ({ name, roles: ['control-plane'], ...versions })),
  { name: 'w', count: 4, ...versions },
];
const role = (operator: string, ...values: readonly string[]) => ({
  key: 'node-role.kubernetes.io/control-plane',
  operator,
  ...(values.length > 0 && { values }),
});
const document = (name: string, spec: object) => ({
  apiVersion: 'upgrade.cattle.io/v1',
  kind: 'Plan',
  metadata: { name, namespace: 'system-upgrade' },
  spec: { concurrency: 1, version: 'v1.32.4+k3s1', upgrade: { image: 'rancher/k3s-upgrade' }, ...spec },
});
const server = document('server', { cordon: true, nodeSelector: { matchExpressions: [role('In', 'true')] } });
const agent = {
  concurrency: 2,
  drain: { force: true, timeout: 60_000_000_000 },
  nodeSelector: { matchExpressions: [role('DoesNotExist'), { key: 'k3s-upgrade', operator: 'Exists' }] },
};
const waiting = { ...agent, prepare: { image: 'rancher/k3s-upgrade', args: ['prepare', 'server'] } };

/** A plan of one step, where such documents lie beside it. */
function readAll(step: object, ...plans: readonly object[]): ReturnType<typeof read> {
  const texts: readonly (readonly [string, readonly object[]])[] = [
    ['a/inventory.yaml', [head('ClusterInventory', { nodes, etcd: { topology: 'stacked' } })]],
    [
      'a/change.yaml',
      [head('ChangePlan', { inventory: 'inventory.yaml', steps: [step].flat().map((one, index) => ({ id: `s-${index}`, ...one })) })],
    ],
    ['a/suc/plan.yaml', plans],
  ];
  const files = texts.map(([file, documents]) => parseInput({ file, text: documents.map((one) => JSON.stringify(one)).join('\n---\n') }));
  return read(files);
}

const steps = (...given: Parameters<typeof readAll>): readonly Step[] => readAll(...given).pairs[0]!.plan.steps;

const describeSteps = (all: readonly Step[]) =>
  all.map((step) => [
    step.kind === 'each' ? `${step.nodes.names.join()} by ${step.batch}` : step.kind,
    ...actionsOf([step]).map(({ action, component, to }) => [action, component, to].filter((word) => word !== undefined).join(' ')),
  ]);

const SERVERS = ['cp-1,cp-2,cp-3 by 1', 'cordon', 'upgrade k3s-server v1.32.4+k3s1', 'uncordon'];
const AGENTS = ['w by 2', 'drain', 'upgrade k3s-agent v1.32.4+k3s1', 'uncordon'];

test('servers are upgraded, then the agents that wait for them', () => {
  for (const step of [
    { action: 'apply', manifest: 'suc/plan.yaml' },
    { action: 'run', command: 'kubectl apply -f ./suc/plan.yaml' },
    { action: 'run', command: 'kubectl -n system-upgrade apply --filename=suc/' },
  ]) {
    const { pairs, findings } = readAll(step, document('agent', waiting), server);
    const made = pairs[0]!.plan.steps;
    assert.equal(findings, [], 'it is used, and its step is no riddle');
    assert.equal(describeSteps(made), [SERVERS, AGENTS], JSON.stringify(step));
    const [drain] = actionsOf(made).filter(({ action }) => action === 'drain');
    assert.equal(drain!.flags, { ignoreDaemonsets: true, deleteEmptydirData: true, force: true, timeout: '60s' });
  }
});

test("agents without a prepare step are upgraded at the same time, and the step's wait follows all of them", () => {
  const made = steps({ action: 'apply', manifest: 'suc/plan.yaml', gate: 'node-ready' }, server, document('agent', agent));
  assert.equal(
    made.map(({ kind }) => kind),
    ['parallel', 'action'],
  );
  assert.equal(made[1]!.gates, ['node-ready']);
});

test('warns about a step that follows an upgrade Plan without waiting for it', () => {
  const apply = { action: 'apply', manifest: 'suc/plan.yaml' };
  const messages = (...then: readonly object[]) => readAll([apply, ...then], server).findings.map(({ message }) => message);
  assert.match(messages({ action: 'reboot', node: 'w-1' })[0]!, /^s-0 only starts the upgrades: s-1 may run while nodes are upgrading/);
  assert.is(messages({ action: 'gate', gate: 'node-ready' }).length, 1, 'they are, before it is their turn');
  assert.equal(messages({ action: 'wait', duration: '1h' }, { action: 'reboot', node: 'w-1' }), []);
});

test('the version comes from the image tag; a Plan that is not applied or has no upgrade image upgrades nothing', () => {
  const tagged = document('server', { ...server.spec, upgrade: { image: 'rancher/k3s-upgrade:v1.32.5-k3s1' } });
  assert.is(describeSteps(steps({ action: 'apply', manifest: 'suc/plan.yaml' }, tagged))[0]![2], 'upgrade k3s-server v1.32.5+k3s1');
  assert.equal(describeSteps(steps({ action: 'apply', manifest: 'other.yaml' }, server)), [['action', 'apply']]);
  assert.equal(describeSteps(steps({ action: 'run', command: 'kubectl apply --dry-run=server -f suc/plan.yaml' }, server)), [
    ['action', 'run'],
  ]);
  const packages = document('packages', { ...server.spec, upgrade: { image: 'ubuntu' } });
  assert.equal(describeSteps(steps({ action: 'apply', manifest: 'suc/plan.yaml' }, packages)), [['action', 'apply']]);
});

test('the path of an upgrade Plan may be relative to the working directory', () => {
  const [{ plan }] = readAll({ action: 'run', command: 'kubectl apply -f ./a/suc/plan.yaml' }, server).pairs;
  assert.ok(actionsOf(plan.steps).some(({ action }) => action === 'upgrade'));
});

test.run();
