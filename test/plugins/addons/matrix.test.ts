/** Each add-on under each way of draining, rebooting or replacing nodes, with and without its recommended fix and gate. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { installationsOf } from '../../../src/kubernetes/addons/installations.js';
import { read } from '../../../src/input/load/read.js';
import {
  ceph,
  drainCleaner,
  elastic,
  kafka,
  KARPENTER_LABEL,
  longhorn,
  metalLb,
  nodePool,
  onHost,
  pooled,
  postgres,
  vault,
  web,
} from './clusters.js';
import { drain, FEW_RUNS, inputs, type Json, lint, NODES, outcomeOf, reboot, roll, run } from './helpers.js';
import { longExcept } from '../../long.js';

const test = suite('add-ons under each way of draining, rebooting or replacing nodes');

const rollout =
  (platform: string, more = {}, action = 'replace') =>
  () => [{ action, nodes: NODES, duration: '3m', rollout: { platform, ...more } }];
const WAYS = {
  drain: () => [roll()],
  gatedDrain: (gate: Json) => [roll('reboot', { action: 'gate', gate })],
  cordonFirst: () => [{ action: 'cordon', nodes: NODES }, drain('n1')],
  reboot: () => [reboot()],
  gatedReboot: (gate: Json) => [reboot({ gate: [gate, 'pods-ready'] })],
  eks: rollout('eks'),
  eksMinimal: rollout('eks', { maxSurge: 0 }),
  aks: rollout('aks'),
  gke: rollout('gke'),
  gkeBlueGreen: rollout('gke', { strategy: 'blue-green' }),
  kops: rollout('kops'),
  clusterApi: rollout('cluster-api'),
  talos: rollout('talos', {}, 'reboot'),
  upgradeController: rollout('system-upgrade-controller', { drain: true }, 'reboot'),
  karpenter: () => [run(`kubectl patch nodepool main --type merge -p '{"spec":{"template":{"metadata":{"labels":{"a":"b"}}}}}'`)],
};

type Way = keyof typeof WAYS;
const ALL = Object.keys(WAYS) as Way[];
const each = (ways: Way[], outcome: string) => Object.fromEntries(ways.map((way) => [way, outcome]));
const except = (...ways: Way[]) => ALL.filter((way) => !ways.includes(way));
const CORDONS_FIRST: Way[] = ['cordonFirst', 'eks', 'eksMinimal', 'gkeBlueGreen'];
const RESYNC = { reboot: 'data?' };

/** The outcomes other than `ok`; and the installation after its remedy, with the outcomes that remain. */
const MATRIX: [name: string, items: Json[], outcomes: Json, remedied?: Json[], remaining?: Json][] = [
  [
    'Longhorn',
    longhorn(NODES),
    { ...each(CORDONS_FIRST, 'blocked'), ...RESYNC, karpenter: 'warned' },
    longhorn(NODES, { 'node-drain-policy': 'block-for-eviction-if-contains-last-replica' }),
    { cordonFirst: 'blocked', eksMinimal: 'blocked', ...RESYNC, karpenter: 'warned' },
  ],
  ['Rook-Ceph', ceph(), { ...RESYNC, karpenter: 'blocked' }],
  ['CloudNativePG', postgres(2), { ...each(CORDONS_FIRST, 'blocked'), ...RESYNC, karpenter: 'warned' }],
  [
    'Strimzi',
    kafka(),
    each(except('cordonFirst', 'gatedReboot'), 'data?'),
    [...kafka({}, 3), ...drainCleaner({ DENY_EVICTION: 'false' })],
    { ...RESYNC, talos: 'blocked?', karpenter: 'warned' },
  ],
  ['Elasticsearch', elastic(), { ...RESYNC, talos: 'blocked?' }],
  [
    'Vault',
    vault('ui = true'),
    { ...each(except('cordonFirst', 'gatedDrain', 'gatedReboot'), 'blocked'), reboot: 'stuck' },
    vault('seal "awskms" {}'),
    {},
  ],
  ['MetalLB', metalLb(onHost('n2')), each(except('cordonFirst'), 'unreachable'), metalLb({}), {}],
  ['Karpenter', [...web(['n1', 'n1']), nodePool()], { cordonFirst: 'blocked', eksMinimal: 'blocked' }],
];

function gateOf(items: Json[]) {
  const { inventory } = read(inputs([...pooled(), ...items], [drain('n1')])).pairs[0]!;
  return { command: installationsOf(inventory)[0]!.recovery.command };
}

function outcomes(items: Json[], ways: Way[], isThorough = false) {
  const gate = gateOf(items);
  const found = ways.map((way) => {
    const nodes = way === 'karpenter' ? [...pooled(NODES, KARPENTER_LABEL), nodePool()] : pooled();
    const all = [...nodes, ...items.filter(({ kind }) => kind !== 'NodePool')];
    return [way, outcomeOf(lint(all, WAYS[way](gate), false, isThorough && way === 'karpenter' ? 200 : FEW_RUNS))];
  });
  return Object.fromEntries(found.filter(([, outcome]) => outcome !== 'ok'));
}

for (const [name, items, expected, remedied, remaining] of MATRIX) {
  // Karpenter replaces nodes slowly, so only a few of the sampled scenarios find a broker that is still catching up.
  longExcept(test, ['Karpenter'])(`${name}: outcomes of each way to drain, reboot or replace nodes`, () =>
    assert.equal(outcomes(items, ALL, name === 'Strimzi'), expected),
  );
  if (remedied)
    test(`${name}: after the recommended fix, only the expected ways to drain, reboot or replace nodes stay unsafe`, () =>
      assert.equal(outcomes(remedied, Object.keys(expected) as Way[]), remaining));
}

test('MetalLB announces the address from a surge node while a node is replaced', () => {
  const items = [
    ...pooled(['n1', 'n3']),
    ...pooled(['n2'], { edge: 'true' }),
    ...metalLb({ nodeSelectors: [{ matchLabels: { edge: 'true' } }] }),
  ];
  assert.equal(
    [WAYS.eks(), WAYS.eksMinimal()].map((steps) => outcomeOf(lint(items, steps, false, 1))),
    ['ok', 'unreachable'],
  );
});

test('the Ceph recovery gate passes while noout is set', () => {
  const noout = run('kubectl -n db exec deploy/rook-ceph-tools -- ceph osd set noout');
  assert.is(outcomeOf(lint([...pooled(), ...ceph()], [noout, ...WAYS.gatedReboot(gateOf(ceph()))])), 'ok');
});

test.run();
