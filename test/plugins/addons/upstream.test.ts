/** One row for each branch of the upstream functions that permit an eviction or declare health. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import {
  ceph,
  drainCleaner,
  elastic,
  kafka,
  KARPENTER_LABEL,
  longhorn,
  longhornObject,
  longhornReplica,
  metalLb,
  metalLbObject,
  nodePool,
  onHost,
  pooled,
  postgres,
  unready,
  vault,
  web,
} from './clusters.js';
import { drain, FEW_RUNS, type Json, lint, madeBy, NODES, nodes, object, outcomeOf, pinned, pod, reboot, roll, run } from './helpers.js';

type Row = [branch: string, items: Json[], steps: Json[], outcome: string];

function follows(source: string, rows: Row[]) {
  const test = suite(source);
  for (const [branch, items, steps, outcome] of rows)
    test(branch, () => {
      const hasNodes = items.some(({ kind, apiVersion }) => kind === 'Node' && apiVersion === 'v1');
      assert.is(outcomeOf(lint(hasNodes ? items : [...pooled(), ...items], steps, false, FEW_RUNS)), outcome);
    });
  test.run();
}

const cordon = (...names: string[]) => ({ action: 'cordon', nodes: names });
const gate = (command: string) => ({ action: 'gate', gate: { command } });
const stop = (node: string, wait = '1m') => ({ action: 'shutdown', node, duration: '1m', wait });
const together = (...names: string[]) => reboot({ nodes: names, batch: names.length });
const zones = (...names: string[]) => names.flatMap((zone, index) => nodes({ 'topology.kubernetes.io/zone': zone }, [`n${index + 1}`]));

const policy = (name: string, more = {}) => ({ 'node-drain-policy': name, ...more });
const EVICT_LAST = 'block-for-eviction-if-contains-last-replica';
const longhornNodes = (spec: Json) => ['n2', 'n3'].map((name) => longhornObject('Node', name, { spec }));
const claimOf = (kind: string) =>
  pod('app-1', 'n1', {}, madeBy(kind), { volumes: [{ name: 'data', persistentVolumeClaim: { claimName: 'data' } }] });
const BOUND = object('v1', 'PersistentVolume', 'v', { spec: { claimRef: { namespace: 'db', name: 'data' } } });
const attached = (settings = {}, spec = {}) => longhorn(NODES, settings, spec, { currentNodeID: 'n1' });
const deleteNode = run('kubectl delete node n1');
const managed = (labels = {}) => nodes({ ...KARPENTER_LABEL, ...labels });

follows('longhorn-manager v1.12.1: canDeleteInstanceManagerPDB, ListVolumePDBProtectedHealthyReplicasRO', [
  ['a healthy replica on another node allows the drain', longhorn(['n1', 'n2']), [drain('n1')], 'ok'],
  ['the drain blocks if the other replica is on a cordoned node', longhorn(['n1', 'n2']), [cordon('n2'), drain('n1')], 'blocked'],
  ['the drain blocks if the other replica has failed', [...longhorn(['n1']), longhornReplica('n2', 'yesterday')], [drain('n1')], 'blocked'],
  [
    'a failed replica blocks the drain if no healthy one is on a schedulable node',
    [...longhorn(['n2']), longhornReplica('n1', 'yesterday')],
    [cordon('n2'), drain('n1')],
    'blocked',
  ],
  ['always-allow drains the last replica and puts its data at risk', longhorn(['n1'], policy('always-allow')), [drain('n1')], 'data'],
  [
    'allow-if-replica-is-stopped allows draining the replica of a detached volume',
    longhorn(['n1'], policy('allow-if-replica-is-stopped'), {}, { state: 'detached' }),
    [drain('n1')],
    'ok',
  ],
  ['a manually attached volume blocks the drain', attached(policy('always-allow')), [drain('n1')], 'blocked'],
  [
    'detach-manually-attached-volumes-when-cordoned allows the drain',
    attached({ 'detach-manually-attached-volumes-when-cordoned': 'true' }),
    [drain('n1')],
    'ok',
  ],
  ['a volume attached for a DaemonSet pod blocks the drain', [...attached(), claimOf('DaemonSet')], [drain('n1')], 'blocked'],
  ['a volume attached for an evictable pod allows the drain', [...attached(), claimOf('ReplicaSet'), BOUND], [drain('n1')], 'ok'],
  ['a ReadWriteMany volume attached for a share manager allows the drain', attached({}, { accessMode: 'rwx' }), [drain('n1')], 'ok'],
]);

follows('longhorn-manager v1.12.1: syncInstanceManagerPDB', [
  [
    "Karpenter's drain blocks, because it taints the node without cordoning it",
    [...managed(), ...longhorn(NODES)],
    [deleteNode],
    'blocked',
  ],
  [
    "kubernetes-cluster-autoscaler-enabled allows Karpenter's drain",
    [...managed(), ...longhorn(NODES, { 'kubernetes-cluster-autoscaler-enabled': 'true' })],
    [deleteNode],
    'ok',
  ],
]);

const degraded = (numberOfReplicas: number) => longhorn(['n1', 'n2'], {}, { numberOfReplicas }, { robustness: 'degraded' });
const ROBUSTNESS = gate('! kubectl -n db get volumes.longhorn.io | grep degraded');
follows('longhorn-manager v1.12.1: shouldEvictReplica, getDiskCandidates, replenishReplicas, ReconcileEngineReplicaState', [
  ['the last replica is copied to another node, which allows the drain', longhorn(['n1'], policy(EVICT_LAST)), [drain('n1')], 'ok'],
  [
    'a replica is also copied if the only other one is on a cordoned node',
    longhorn(['n1', 'n2'], policy(EVICT_LAST)),
    [cordon('n2'), drain('n1')],
    'ok',
  ],
  [
    'the drain blocks if no Longhorn node allows scheduling',
    [...longhorn(['n1'], policy(EVICT_LAST)), ...longhornNodes({ allowScheduling: false })],
    [drain('n1')],
    'blocked',
  ],
  [
    'the drain blocks if no other node has a disk',
    [...longhorn(['n1'], policy(EVICT_LAST)), ...longhornNodes({ disks: {} })],
    [drain('n1')],
    'blocked',
  ],
  [
    'a replica moves to a disk that matches its diskSelector',
    [...longhorn(['n1'], policy(EVICT_LAST), { diskSelector: ['ssd'] }), ...longhornNodes({ disks: { a: { tags: ['ssd'] } } })],
    [drain('n1')],
    'ok',
  ],
  [
    "the drain blocks if no node matches the volume's nodeSelector",
    [...longhorn(['n1'], policy(EVICT_LAST), { nodeSelector: ['ssd'] }), ...longhornNodes({ tags: ['hdd'] })],
    [drain('n1')],
    'blocked',
  ],
  [
    'a replica moves to a node that matches its nodeSelector',
    [...longhorn(['n1'], policy(EVICT_LAST), { nodeSelector: ['ssd'] }), ...longhornNodes({ tags: ['ssd'] })],
    [drain('n1')],
    'ok',
  ],
  [
    'the drain blocks if replica rebuilds are disabled',
    longhorn(['n1'], policy(EVICT_LAST, { 'concurrent-replica-rebuild-per-node-limit': '0' })),
    [drain('n1')],
    'blocked',
  ],
  [
    'soft anti-affinity lets an evicted replica share a node',
    longhorn(NODES, policy('block-for-eviction'), { replicaSoftAntiAffinity: 'enabled' }),
    [drain('n1')],
    'ok',
  ],
  [
    "hard zone anti-affinity blocks the drain if the free node's zone has a replica",
    [...zones('a', 'b', 'b'), ...longhorn(['n1', 'n2'], policy('block-for-eviction', { 'replica-zone-soft-anti-affinity': 'false' }))],
    [drain('n1')],
    'blocked',
  ],
  ['a degraded volume recovers if a node is free for the missing replica', degraded(3), [ROBUSTNESS], 'ok'],
  ['a volume with more replicas than nodes stays degraded', degraded(4), [ROBUSTNESS], 'stuck'],
]);

const size = (copies: number, more = {}) => ({ replicated: { size: copies }, ...more });
const status = (health: string, details = {}) => ({ status: { ceph: { health, details } } });
const FOUR = [...NODES, 'n4'];
const byZone = size(3, { failureDomain: 'zone' });
follows('rook v1.20.6: reconcilePDBsForOSDs, getMinimumFailureDomain', [
  ['a second drain blocks while OSDs are down and placement groups are not clean', ceph(), [drain('n1'), drain('n2')], 'blocked'],
  [
    'a second drain proceeds once placement groups are clean without the drained OSD',
    [...nodes({}, FOUR), ...ceph(undefined, {}, FOUR)],
    [{ ...drain('n1'), wait: '2h' }, drain('n2')],
    'ok',
  ],
  [
    'a rolling drain blocks if placement groups never become clean',
    ceph(undefined, status('HEALTH_WARN', { PG_DEGRADED: { severity: 'HEALTH_WARN' } })),
    [roll()],
    'blocked data?',
  ],
  [
    'the smallest failure domain of all pools decides the budgets',
    [...zones('a', 'a', 'b'), ...ceph([byZone, size(3, { failureDomain: 'host' })])],
    [drain('n1', 'n2')],
    'blocked',
  ],
  [
    'a pool without a failureDomain does not affect the budgets',
    [...zones('a', 'a', 'b'), ...ceph([byZone, size(3)])],
    [drain('n1', 'n2')],
    'data',
  ],
  [
    'with two replicas per failure domain, one drain can go below min_size',
    ceph([{ replicated: { size: 4, replicasPerFailureDomain: 2 }, parameters: { min_size: '3' } }]),
    [drain('n1')],
    'data',
  ],
  [
    'osd_pool_default_min_size applies to pools without min_size',
    ceph([size(2)], { spec: { cephConfig: { global: { osd_pool_default_min_size: '2' } } } }),
    [drain('n1')],
    'data',
  ],
]);

const tools = (command: string) => run(`kubectl -n db exec deploy/rook-ceph-tools -- ceph ${command}`);
const HEALTH_OK = gate('ceph health | grep HEALTH_OK');
const flagged = ceph(undefined, status('HEALTH_WARN', { OSDMAP_FLAGS: { message: 'noout flag(s) set' } }));
follows('ceph OSDMap::check_health: OSDMAP_FLAGS', [
  ['a HEALTH_OK gate never passes while noout is set', ceph(), [tools('osd set noout'), HEALTH_OK], 'stuck'],
  [
    'a HEALTH_OK gate never passes while another OSD flag is set',
    ceph(),
    [tools('osd set norebalance'), tools('osd set noout'), tools('osd unset noout'), HEALTH_OK],
    'stuck',
  ],
  [
    'a HEALTH_OK gate passes if OSDMAP_FLAGS is muted',
    ceph(),
    [tools('osd set noout'), tools('health mute OSDMAP_FLAGS'), HEALTH_OK],
    'ok',
  ],
  ['a HEALTH_OK gate never passes if noout was set before the plan', flagged, [HEALTH_OK], 'stuck'],
  ['a HEALTH_OK gate passes after the plan unsets an existing noout', flagged, [tools('osd unset noout'), HEALTH_OK], 'ok'],
  ['a HEALTH_OK gate never passes with an unrelated health warning', ceph(undefined, status('HEALTH_WARN')), [HEALTH_OK], 'stuck'],
]);

const monitors = (mon = {}) => [
  ...nodes({}, FOUR),
  ...NODES.flatMap((node) => pinned(`mon-${node}`, node, 'rook-ceph-mon', 'CephCluster')),
  object('ceph.rook.io/v1', 'CephCluster', 'ceph', { spec: { healthCheck: { daemonHealth: { mon } } } }),
];
follows('rook v1.20.6: checkHealth of monitors', [
  ['a monitor fails over after the timeout, so a second node can stop', monitors(), [stop('n1', '15m'), stop('n2')], 'ok'],
  [
    'an unscheduled monitor gets a second timeout, so its failover comes too late',
    monitors(),
    [drain('n1'), stop('n1', '15m'), stop('n2')],
    'data',
  ],
  ['a timeout of zero disables monitor failover', monitors({ timeout: '0s' }), [stop('n1', '15m'), stop('n2')], 'data'],
]);

const WINDOW = run('kubectl cnpg maintenance set db -n db --reusePVC');
const NO_BUDGETS = run(`kubectl -n db patch cluster db --type merge -p '{"spec":{"enablePDB":false}}'`);
follows('cloudnative-pg v1.30.0: reconcilePodDisruptionBudget', [
  ['a maintenance window allows draining a single instance', postgres(1), [WINDOW, drain('n1')], 'ok'],
  ['with two instances, a maintenance window keeps the budget of the primary', postgres(2), [WINDOW, cordon('n2'), drain('n1')], 'blocked'],
  ['enablePDB false lets a drain evict the primary', postgres(2), [NO_BUDGETS, cordon('n2'), drain('n1')], 'data?'],
  ['a promotion spares the primary that eviction', postgres(2), [NO_BUDGETS, run('kubectl cnpg promote db 1 -n db'), drain('n1')], 'ok'],
  [
    'closing the maintenance window does not override enablePDB false',
    postgres(1),
    [NO_BUDGETS, run('kubectl cnpg maintenance unset db -n db'), drain('n1')],
    'ok',
  ],
  ['the budget of the replicas allows only one to be down', postgres(3), [cordon(...NODES), drain('n2', 'n3')], 'blocked'],
  ['a maintenance window removes the budget of the replicas', postgres(3), [WINDOW, cordon(...NODES), drain('n2', 'n3')], 'ok'],
]);

const withUnready = (phase: string) => postgres(3).map((item, index) => (index === 2 ? unready(item, phase) : item));
const synchronous = (instances: number, more = {}) =>
  postgres(instances, { postgresql: { synchronous: { method: 'any', number: 1, ...more } } });
follows('cloudnative-pg v1.30.0: setPrimaryOnSchedulableNode, enforceFailoverDelay, explicitSynchronousStandbyNames', [
  ['the primary switches over to a Ready replica on a schedulable node', postgres(3), [drain('n1')], 'ok'],
  ['the drain of the primary blocks while an instance is not Ready', withUnready('Running'), [drain('n1')], 'blocked'],
  ['failoverDelay prolongs the outage when the primary reboots', postgres(2, { failoverDelay: 60 }), [together('n1')], 'data'],
  ['failoverDelay does not delay a switchover', postgres(2, { failoverDelay: 60 }), [drain('n1')], 'ok'],
  ['draining the only synchronous replica is an outage', synchronous(2), [drain('n2')], 'data'],
  ['draining one of two synchronous replicas is safe', synchronous(3), [drain('n2')], 'ok'],
  [
    'draining the only synchronous replica is safe with dataDurability preferred',
    synchronous(2, { dataDurability: 'preferred' }),
    [drain('n2')],
    'ok',
  ],
]);

const SPARE = nodes({}, ['n4', 'n5']);
const again = [{ ...run('kubectl drain n1 --ignore-daemonsets || true'), wait: '10m' }, together('n1')];
follows('drain-cleaner 1.6.0: ValidatingWebhook.webhook', [
  ['evictions are denied by default, which fails the drain', [...kafka(), ...drainCleaner()], [drain('n1')], 'failed'],
  ['a drain that is retried succeeds', [...kafka(), ...drainCleaner()], [{ ...drain('n1'), repeats: true }], 'ok'],
  [
    'DENY_EVICTION fails the drain whatever the budget',
    [...kafka({}, 3), ...drainCleaner({ DENY_EVICTION: 'true' })],
    [drain('n1')],
    'failed',
  ],
  [
    'legacy mode with a blocking budget lets the operator roll the brokers',
    [...kafka({}, 3), ...drainCleaner({ DENY_EVICTION: 'false' })],
    [roll()],
    'ok',
  ],
  [
    'legacy mode with a budget that allows evictions may cause an outage',
    [...kafka(), ...drainCleaner({ DENY_EVICTION: 'false' })],
    [roll()],
    'data?',
  ],
  ['evictions are not denied before 1.1.0', [...kafka(), ...drainCleaner({}, '1.0.1')], [drain('n1')], 'ok'],
  [
    'with DRAIN_KAFKA false, the budget blocks the drain',
    [...kafka({}, 3), ...drainCleaner({ DRAIN_KAFKA: 'false' })],
    [drain('n1')],
    'blocked',
  ],
  [
    'namespaces outside DRAIN_NAMESPACES are not affected',
    [...kafka(), ...drainCleaner({ DRAIN_NAMESPACES: 'a, b' })],
    [drain('n1')],
    'ok',
  ],
  [
    '--disable-eviction bypasses the webhook',
    [...kafka(), ...drainCleaner()],
    [{ ...drain('n1'), flags: { ignoreDaemonsets: true, disableEviction: true } }],
    'ok',
  ],
]);

const moved = suite('drain-cleaner 1.6.0: annotatePodForRestart');
moved('the operator moves the pod after the drain has failed', () => {
  const { timeline, outage } = lint([...pooled(), ...SPARE, ...kafka(), ...drainCleaner()], [...again, drain('n1')]);
  assert.match(outage('drain-failed')!.message, 'events-kafka-0 is not retried');
  assert.is(timeline.impacts.filter(({ kind }) => kind === 'drain-failed').length, 1);
});
moved.run();

const LEGACY = drainCleaner({ DENY_EVICTION: 'false' });
follows('strimzi-kafka-operator 1.2.0: KafkaAvailability.wouldAffectAvailability, KafkaQuorumCheck', [
  [
    'the replication factor of internal topics counts for availability',
    kafka({ 'offsets.topic.replication.factor': 2 }),
    [drain('n1')],
    'data',
  ],
  ['the min.isr of the transaction log gives a possible outage', kafka({ 'transaction.state.log.min.isr': 3 }), [drain('n1')], 'data?'],
  [
    'a topic that can spare no replica does not block the rolling restart',
    [...kafka({ 'min.insync.replicas': 3 }, 3), ...LEGACY],
    [drain('n1')],
    'data',
  ],
  ['the next drain blocks while a broker is down', [...kafka({}, 3), ...LEGACY], [cordon(...NODES), drain('n1'), drain('n2')], 'blocked'],
  [
    'KRaft controllers need a majority',
    kafka({}, 2, { 'strimzi.io/broker-role': 'false', 'strimzi.io/controller-role': 'true' }),
    [together('n1', 'n2')],
    'data',
  ],
]);

const ROLES = ['master', 'master', 'data'];
const GREEN = gate('kubectl -n db wait elasticsearch/logs --for=jsonpath={.status.health}=green');
follows('cloud-on-k8s v3.5.0: allowedDisruptionsForSinglePDB, allowedDisruptionsForRole', [
  ['a single-node cluster can be drained', elastic('yellow', ['master data']), [drain('n1')], 'ok'],
  ['the drain blocks unless health is green', elastic('unknown'), [drain('n1')], 'blocked'],
  ['the drain blocks if there is only one master node', elastic('green', ['master', 'data', 'data']), [drain('n2')], 'blocked'],
  ['the drain blocks if there is only one data node', elastic('green', ROLES), [drain('n1')], 'blocked'],
  [
    'a custom budget allows a drain that may cause an outage',
    elastic('yellow', undefined, undefined, { podDisruptionBudget: { spec: { minAvailable: 2 } } }),
    [drain('n1')],
    'data?',
  ],
  ['with budgets per role, data nodes need green health', elastic('yellow', ROLES, ['master', 'data']), [drain('n3')], 'blocked'],
  [
    'with budgets per role, master nodes can be drained in yellow health',
    elastic('yellow', ['master', 'master', 'master'], ['master']),
    [drain('n1')],
    'ok',
  ],
  [
    'with budgets per role, master nodes cannot be drained in red health',
    elastic('red', ['master', 'master', 'master'], ['master']),
    [drain('n1')],
    'blocked',
  ],
  ['master nodes need a majority', elastic('green', ROLES), [together('n1')], 'data'],
  ['health returns to green while one node stays drained', elastic(), [cordon(...NODES), drain('n1'), GREEN], 'ok'],
  [
    'with zone awareness, two data nodes of one zone can stop together',
    [
      ...zones('a', 'a', 'b'),
      ...elastic(
        'green',
        NODES.map(() => 'data'),
        undefined,
        { nodeSets: [{ zoneAwareness: {} }] },
      ),
    ],
    [together('n1', 'n2')],
    'ok',
  ],
]);

follows('vault-helm v0.34.1: readinessProbe and server-disruptionbudget.yaml; vault: StatusCommand.Run', [
  ['a sealed server is not Ready', vault('ui = true'), [roll()], 'blocked'],
  ['a seal stanza unseals restarted servers', vault('seal "awskms" {}'), [roll()], 'ok'],
  [
    'VAULT_SEAL_TYPE unseals restarted servers',
    vault('ui = true', { env: [{ name: 'VAULT_SEAL_TYPE', value: 'awskms' }] }),
    [roll()],
    'ok',
  ],
]);

const add = { action: 'add', nodes: ['n4'], gate: 'node-ready' };
const pool = (labels: Json) => metalLbObject('IPAddressPool', 'lan', { metadata: { name: 'lan', namespace: 'db', labels } });
const forPools = { ipAddressPoolSelectors: [{ matchLabels: { site: 'a' } }] };
const forTier = (tier: string) => ({ serviceSelectors: [{ matchLabels: { tier } }] });
const withSpare = [...nodes({ edge: 'true' }, ['n2']), ...nodes({}, ['n1', 'n3'])];
const ON_EDGE = { nodeSelectors: [{ matchLabels: { edge: 'true' } }] };
follows('metallb v0.16.1: ShouldAnnounce, setL2AdvertisementsToPools', [
  [
    'an added node that no advertisement selects does not announce the address',
    metalLb(onHost('n2')),
    [add, together('n2')],
    'unreachable',
  ],
  ['an added node that an advertisement selects announces the address', metalLb(onHost('n2'), onHost('n4')), [add, together('n2')], 'ok'],
  [
    'an added node with unknown labels may not announce the address',
    [...withSpare, ...metalLb(ON_EDGE)],
    [add, together('n2')],
    'unreachable?',
  ],
  [
    'an advertisement that names another pool does not apply',
    metalLb(onHost('n2'), { ipAddressPools: ['wan'] }),
    [together('n2')],
    'unreachable',
  ],
  [
    'an advertisement that selects another pool by label does not apply',
    [...metalLb(onHost('n2'), forPools), pool({ site: 'b' })],
    [together('n2')],
    'unreachable',
  ],
  [
    'an advertisement that selects this pool by label applies',
    [...metalLb(onHost('n2'), forPools), pool({ site: 'a' })],
    [together('n2')],
    'ok',
  ],
  ['an advertisement that selects another Service does not apply', metalLb(onHost('n2'), forTier('core')), [together('n2')], 'unreachable'],
  ['an advertisement that selects this Service applies', metalLb(onHost('n2'), forTier('edge')), [together('n2')], 'ok'],
  [
    'the address is unreachable while the only node with a BGP session is down',
    [...metalLb(), metalLbObject('BGPAdvertisement', 'all'), metalLbObject('BGPPeer', 'router', { spec: onHost('n2') })],
    [together('n2')],
    'unreachable',
  ],
]);

const karpenter = suite('karpenter v1.14.1: isDrifted, NewCandidate, IsDoNotDisruptActive');
const TYPE = 'node.kubernetes.io/instance-type';
const types = (...values: string[]) => ({ key: TYPE, operator: 'In', values });
const template = (spec: Json) => ({ spec: { template: { spec } } });
const REQUIREMENTS = '/spec/template/spec/requirements';
const TAINT = template({ taints: [{ key: 'a', effect: 'PreferNoSchedule' }] });
const mixed = [...nodes({ ...KARPENTER_LABEL, [TYPE]: 'small' }, ['n1']), ...nodes({ ...KARPENTER_LABEL, [TYPE]: 'large' }, ['n2', 'n3'])];
const current = nodePool({ requirements: [types('small', 'large')] });
for (const [branch, items, patch, drained, outcome] of [
  ['wider NodePool requirements cause no drift', [current], template({ requirements: [types('small', 'large', 'huge')] }), '', 'ok'],
  [
    'narrower NodePool requirements drift the nodes that no longer match',
    [current],
    template({ requirements: [types('large')] }),
    'n1',
    'ok',
  ],
  [
    'appending a value to a requirement causes no drift',
    [current],
    [{ op: 'add', path: `${REQUIREMENTS}/0/values/-`, value: 'huge' }],
    '',
    'ok',
  ],
  [
    'removing a value from a requirement drifts the nodes that have it',
    [current],
    [{ op: 'remove', path: `${REQUIREMENTS}/0/values/1` }],
    'n2 n3',
    'ok',
  ],
  [
    'all nodes drift if the patched requirements are unknown',
    [nodePool()],
    [{ op: 'remove', path: `${REQUIREMENTS}/0/values/1` }],
    'n1 n2 n3',
    'ok',
  ],
  ['changing a static field drifts all nodes', [current, ...web()], TAINT, 'n1 n2 n3', 'ok'],
  ['a node is skipped if a PodDisruptionBudget allows no disruption', [current, ...postgres(2)], TAINT, 'n2 n3', 'warned'],
  [
    'terminationGracePeriod overrides a blocking PodDisruptionBudget',
    [nodePool({ terminationGracePeriod: '1h' }), ...postgres(2)],
    TAINT,
    'n1 n2 n3',
    'ok',
  ],
  [
    'a node is skipped while its pod has do-not-disrupt with a duration',
    [current, pod('job-1', 'n1', {}, { annotations: { 'karpenter.sh/do-not-disrupt': '4h' } })],
    TAINT,
    'n2 n3',
    'warned',
  ],
  [
    'warns if the NodePool has reached its limit',
    [nodePool({}, { limits: { cpu: 6 } }, { resources: { cpu: '6' } })],
    TAINT,
    'n1 n2 n3',
    'warned',
  ],
] as const)
  karpenter(branch, () => {
    const result = lint(
      [...mixed, ...items],
      [run(`kubectl patch nodepool main --type ${Array.isArray(patch) ? 'json' : 'merge'} -p '${JSON.stringify(patch)}'`)],
      false,
      1,
    );
    const drains = result.timeline.steps.flatMap(({ action, nodes: names }) => (action === 'drain' ? names : []));
    assert.equal([drains.join(' '), outcomeOf(result)], [drained, outcome]);
  });
karpenter.run();
