import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import type { Timeline } from '../../../src/model/timeline.js';
import type { ImpactKind } from '../../../src/model/impacts/kinds.js';
import { readPair } from '../../properties/generate.js';
import { simulateLazily } from './unaided.js';

const test = suite('a control plane that grows');

const BALANCER = { name: 'api', vendor: 'haproxy', fronts: 'kube-apiserver', members: ['cp-1'] };
const ETCD = { topology: 'stacked', members: [{ name: 'cp-1', node: 'cp-1' }], rejoin: '0s' };

/** A cluster with one master, to which a plan adds more. */
function grown(steps: readonly Record<string, unknown>[], spec: Record<string, unknown> = {}, version = 'v1.31.4'): Timeline {
  const versions = { kubeletVersion: version, kubeProxyVersion: version };
  const head = (kind: string) => ({ apiVersion: 'premortem.dev/v1alpha1', kind, metadata: { name: 'small' } });
  const nodes = [
    { name: 'cp-1', roles: ['control-plane'], ...versions },
    { name: 'worker', count: 6, ...versions },
  ];
  const { inventory, plan } = readPair(
    { ...head('ClusterInventory'), spec: { kubernetesVersion: version, nodes, etcd: ETCD, loadBalancers: [BALANCER], ...spec } },
    { ...head('ChangePlan'), spec: { inventory: 'inventory.json', steps } },
  );
  return simulateLazily(inventory, plan);
}

const join = (number: number) => ({ id: `join-${number}`, action: 'add', node: `cp-${number}`, role: 'control-plane', duration: '5m' });
const member = (number: number) => ({
  id: `member-${number}`,
  action: 'lb-member',
  loadBalancer: 'api',
  member: `cp-${number}`,
  operation: 'enable',
  duration: '1m',
});
const reboot = { id: 'boot', action: 'reboot', node: 'cp-1', mode: 'graceful', duration: '5m' };
const joinSteps = [join(2), member(2), join(3), member(3)];

/** The user-visible impacts: kind, from and to in seconds, certainty. */
const visibleImpacts = ({ impacts }: Timeline, kind: ImpactKind) =>
  impacts.flatMap((one) => (one.kind === kind && !one.covered ? [[one.from / 1000, one.to && one.to / 1000, one.certainty]] : []));

test('the old master can be removed once two others have joined and the load balancer routes to them', () => {
  assert.equal(
    grown([...joinSteps, reboot]).impacts.filter(({ covered }) => !covered),
    [],
  );
  assert.equal(visibleImpacts(grown([reboot, ...joinSteps]), 'api-unavailable')[0], [0, 304, 'certain'], 'before, it is the only one');
  const without = grown([...joinSteps, reboot], { etcd: undefined });
  assert.equal(
    without.impacts.filter(({ covered }) => !covered),
    [],
  );
});

test('only an old kubelet may never start its API server behind an empty load balancer', () => {
  const mayNeverEnd = (version: string) => visibleImpacts(grown([reboot], {}, version), 'api-unavailable').some(([, to]) => to === null);
  assert.equal(['v1.20.2', 'v1.31.4'].map(mayNeverEnd), [true, false]);
});

test('a load balancer does not route to API servers that it does not list', () => {
  const timeline = grown([join(2), join(3), reboot]);
  assert.equal(visibleImpacts(timeline, 'api-unavailable')[0], [600, 904, 'certain']);
  const [first] = timeline.impacts.filter(({ kind }) => kind === 'api-unavailable');
  assert.ok(first!.cause.some(({ event }) => event === 'api does not route to cp-2 and cp-3, which still serve the API'));
  const help = timeline.counterfactuals.find(({ helps }) => helps);
  assert.is(help?.change, 'make cp-2 and cp-3 members of api as soon as they have joined');
});

test('a load balancer that lists new API servers in advance routes to them once they join', () => {
  const prepared = (...members: object[]) =>
    grown([join(2), join(3), reboot], { loadBalancers: [{ ...BALANCER, members: ['cp-1', ...members] }] });
  const named = prepared({ name: 'cp-2', address: '10.0.0.12' }, { name: 'cp-3', address: '10.0.0.13' });
  assert.equal(
    named.impacts.filter(({ covered }) => !covered),
    [],
  );
  const addresses = prepared({ address: '10.0.0.12' }, { address: '10.0.0.13' });
  assert.equal(
    addresses.impacts.flatMap(({ kind, covered, certainty }) => (kind === 'api-unavailable' && !covered ? [certainty] : [])),
    ['possible'],
    'whose addresses these are is a fact to get',
  );
});

test('a loop over newly added nodes runs its steps for each of them', () => {
  const enable = { id: 'tell', action: 'lb-member', loadBalancer: 'api', operation: 'enable', duration: '1m' };
  const add = { id: 'join', action: 'add', role: 'control-plane', duration: '5m' };
  const each = (...steps: object[]) => ({
    id: 'new',
    each: { nodes: ['cp-2', 'cp-3'], batch: 1 },
    steps,
    gate: 'etcd-healthy',
    wait: '1m',
  });
  const timeline = grown([each(add, enable), reboot]);
  assert.equal(
    timeline.impacts.filter(({ covered }) => !covered),
    [],
  );
  assert.equal(
    timeline.steps.map(({ id, from, nodes }) => [id, from / 60_000, ...nodes]),
    [
      ['join', 0, 'cp-2'],
      ['tell', 5, 'cp-2'],
      ['new', 6],
      ['join#2', 7, 'cp-3'],
      ['tell#2', 12, 'cp-3'],
      ['new#2', 13],
      ['boot', 14, 'cp-1'],
    ],
  );
  assert.equal(visibleImpacts(grown([each(add), reboot]), 'api-unavailable')[0], [720, 1024, 'certain'], 'nobody told the balancer');
});

test('two etcd members lose quorum with either, whether or not the inventory describes etcd', () => {
  for (const etcd of [ETCD, undefined]) {
    const [lost] = visibleImpacts(grown([join(2), member(2), reboot], { etcd }), 'etcd-no-quorum');
    assert.equal(lost, [360, 660, etcd ? 'certain' : 'likely']);
  }
  assert.equal(visibleImpacts(grown([join(2), member(2), reboot], { etcd: { topology: 'external' } }), 'etcd-no-quorum'), []);
});

test('a second etcd member that is not a learner counts for the quorum before it can vote', () => {
  const slow = { etcd: { ...ETCD, rejoin: '30s' } };
  assert.equal(visibleImpacts(grown(joinSteps, slow, 'v1.26.4'), 'etcd-no-quorum'), [[300, 330, 'certain']]);
  assert.equal(visibleImpacts(grown(joinSteps, slow), 'etcd-no-quorum'), []);
});

test('if the API endpoint is unknown, both reachable and unreachable new API servers are simulated', () => {
  const timeline = grown([join(2), join(3), reboot], { loadBalancers: [] });
  assert.equal(visibleImpacts(timeline, 'api-unavailable'), [[600, 900, 'possible']]);
  const [pivot] = timeline.pivots;
  assert.is(pivot?.fact, 'whether nodes can reach the new API servers');
  assert.equal(
    pivot!.values.map(({ value, error }) => [value, error]),
    [
      ['they do', false],
      ['they do not', true],
    ],
  );
  const own = grown([join(2), join(3), reboot], { loadBalancers: [], controlPlane: { endpoint: 'cp-1:6443' } });
  assert.equal(visibleImpacts(own, 'api-unavailable'), [[600, 900, 'certain']], 'the endpoint is the address of the old one');
});

test('a new master is checked by gates once it has joined, and can be rebooted and removed', () => {
  const gate = { id: 'all-well', action: 'gate', gate: ['node-ready', 'apiserver-ready', 'etcd-healthy', 'lb-member-up'] };
  const timeline = grown(
    [gate, ...joinSteps, gate, { ...reboot, wait: '2m' }, { ...reboot, id: 'boot-2', node: 'cp-2' }].map((step, at) => ({
      ...step,
      id: `${step.id}-${at}`,
    })),
  );
  assert.is(timeline.stuck, undefined);
  assert.equal(
    timeline.impacts.filter(({ covered }) => !covered),
    [],
  );
  const back = grown([
    ...joinSteps,
    { id: 'off', action: 'etcd-member', operation: 'remove', member: 'cp-1', duration: '5s' },
    { id: 'gone', action: 'remove', node: 'cp-1', mode: 'graceful', duration: '1m' },
    { ...join(1), role: undefined },
    { ...reboot, node: 'cp-2' },
  ]);
  assert.equal(visibleImpacts(back, 'etcd-no-quorum'), [], 'the old one has joined again, as a third member');
});

test.run();
