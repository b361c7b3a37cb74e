import type { Installation } from '../../../kubernetes/addons/addon.js';
import { installationsOf } from '../../../kubernetes/addons/installations.js';
import { budgetsOf, ownedBudgets } from '../../../kubernetes/addons/unknown-operators.js';
import { missingFlags } from '../../../model/drain-flags.js';
import { findResult, sumOf } from '../../../model/collections.js';
import { HOLD_REMEDIES } from '../../../model/impacts/holds.js';
import { isOfOnePod } from '../../../model/impacts/intervals.js';
import { countOf, isControlPlane, type Inventory, type Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { actionsOf, isOnlyFailures } from '../../../model/plan.js';
import type { Impact } from '../../../model/timeline.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import type { World } from '../relation.js';
import { addressOf } from './cause-chain.js';
import { adviceOnOnlyPods } from './only-pod.js';
import { subjectOf } from '../../decision/subjects.js';
import { dataObstacle } from '../../../kubernetes/software/obstacles.js';
import { qualifiedName } from '../../../model/resource.js';

type Remedy = (impacts: readonly Impact[], world: World) => string | undefined;

const SINGLE_NODE = 'The cluster has a single node, so no other node can take over. Announce the downtime, or add a node first.';

const SINGLE_NODE_DRAIN =
  'The cluster has a single node, so no evicted pod can become Ready again. Add a node first, or announce the downtime and skip the drain.';

/** The workloads behind the targets of these impacts. */
export const harmedWorkloads = (impacts: readonly Impact[], { inventory }: World): Workload[] => [
  ...new Set(impacts.flatMap(({ kind, target = '' }) => subjectOf(inventory, { kind, target })?.workloads ?? [])),
];

/** The rule's own advice is to relax the budget, which may be all that protects the data. */
const forGuardedData: Remedy = (impacts, world) =>
  findResult(harmedWorkloads(impacts, world), (workload) => {
    const obstacle = dataObstacle(world.inventory, workload);
    return obstacle && `Back up the data before you relax a PodDisruptionBudget: ${qualifiedName(workload)} ${obstacle}.`;
  });

const REMEDIES: Readonly<Partial<Record<ImpactKind, Remedy>>> = {
  'api-unavailable': (_, world) => forTwoMembers(world),
  'etcd-no-quorum': (_, world) => forTwoMembers(world),
  'dns-resolution': (_, world) => (stopsOnlyNode(world) ? SINGLE_NODE : undefined),
  'service-unreachable': (impacts, world) => {
    if (stopsOnlyNode(world)) return SINGLE_NODE;
    if (impacts.every((impact) => impact.class['selection']))
      return 'Move the role of the selected pod, or its clients, to another pod first. Otherwise agree on the downtime with the workload owner.';
    if (!impacts.every(isOfOnePod)) return undefined;
    return adviceOnOnlyPods(world.inventory, harmedWorkloads(impacts, world));
  },
  'drain-blocked': (impacts, world) =>
    HOLD_REMEDIES[impacts[0]!.class['held'] ?? ''] ?? (stopsOnlyNode(world) ? SINGLE_NODE_DRAIN : forGuardedData(impacts, world)),
  'drain-failed': (impacts) => {
    if (impacts.every((impact) => impact.class['held'])) return HOLD_REMEDIES[impacts[0]!.class['held']!];
    const advice = missingFlags(impacts).map((flag) => flag.advice);
    return impacts.some(({ asks }) => asks === undefined) ? undefined : advice.join(' ');
  },
};

const SPREAD = 'Spread the replicas over nodes and zones (topologySpreadConstraints).';
const SPREAD_SERVERS = 'Run at least three control-plane nodes, and no majority of them in one zone.';

/** Against a failure, only the layout of the cluster helps. */
const FAILURE_REMEDIES: Readonly<Partial<Record<ImpactKind, string>>> = {
  'service-unreachable': `${SPREAD} Add a replica only if the workload supports several. Until a failed node is NotReady, clients must retry.`,
  'dns-resolution': `${SPREAD} Until a failed node is NotReady, lookups that reach it time out and are retried.`,
  'workload-no-majority': SPREAD,
  'workload-below-budget': SPREAD,
  'pods-pending':
    'Keep enough free capacity for the pods of the largest node or zone. A pod with a zonal volume can only start in its zone.',
  'api-unavailable': SPREAD_SERVERS,
  'etcd-no-quorum': SPREAD_SERVERS,
};

/** By what an impact `needs`. These outages do not come from the placement of pods, so the general advice would not help. */
const NEED_REMEDIES: Readonly<Record<string, string>> = {
  'api-service':
    'Before the change, make sure that each API server advertises its own address (--advertise-address). List the endpoints with: kubectl get endpoints kubernetes -n default',
  'endpoint-removal':
    'Stop API servers gracefully, so that they remove their endpoints. Each must advertise its own address and use the lease reconciler, which are the defaults.',
  lease:
    'Keep an API server reachable for the holder of the Lease, which takes three control-plane nodes. Otherwise announce the downtime of these Services.',
  'readiness-gate':
    'Before the change, label the namespace so that new pods get a readiness gate. Otherwise wait until each new target is healthy before the next pod stops.',
  announcer:
    'Before the change, make the announcement follow the pods: use Cilium 1.20.2 or later, or svc_election in kube-vip. externalTrafficPolicy: Cluster helps too, but hides the addresses of clients.',
  'api-watch': 'Before the change, mount an emptyDir at /tmp in the CoreDNS pods, or upgrade CoreDNS.',
};

/** The majority of two members is two (https://etcd.io/docs/v3.5/faq/). */
function forTwoMembers({ inventory: { etcd, nodes }, timeline }: World): string | undefined {
  const members = etcd?.members?.length ?? (etcd?.topology === 'external' ? 0 : sumOf(nodes.filter(isControlPlane), countOf));
  if (members !== 2 || !timeline.impacts.some(({ kind }) => kind === 'etcd-no-quorum')) return undefined;
  return 'With two etcd members, stopping either loses the quorum. Add a third member first, or announce the downtime and take a snapshot.';
}

const stopsOnlyNode = ({ timeline }: World): boolean =>
  timeline.nodes === 1 && timeline.steps.some(({ action }) => action === 'reboot' || action === 'shutdown' || action === 'drain');

const SECOND_POOL =
  'The node pool is deleted before its replacement exists. Create a second pool first, move the pods there node by node, and delete the old pool last.';
const NEEDS_ROOM: readonly ImpactKind[] = [
  'dns-resolution',
  'service-unreachable',
  'workload-below-budget',
  'pods-pending',
  'drain-blocked',
];

/** Whether an impact begins while a pool is deleted whose pods have to wait for a pool that the plan creates later. */
function awaitsNewPool({ kind, from, target }: Impact, { plan, timeline }: World): boolean {
  if (!NEEDS_ROOM.includes(kind)) return false;
  const actions = actionsOf(plan.steps);
  const earlier = actions.slice(
    0,
    Math.max(
      0,
      actions.findIndex(({ newNodes }) => newNodes),
    ),
  );
  const deletions = earlier.filter(({ action }) => action === 'remove').map(({ id }) => id);
  const lacksNode = ({ cause }: Impact): boolean => cause.some(({ code }) => code === 'unschedulable');
  return (
    timeline.steps.some(({ step: { pool }, from: start }) => pool && deletions.includes(pool.id) && start <= from) &&
    timeline.impacts.some((other) => other.target === target && lacksNode(other))
  );
}

const MOVE_ADDRESS =
  'Keep one host that holds the address in service. If there is only one, first move the address or its clients to another host.';

const THIRD_MEMBER =
  'Two voting members have no spare, whatever their PodDisruptionBudget. Add a third member first, or announce the downtime.';

/** The remedy that replaces an outage rule's `fix`, because it is computed or several rules share it. Undefined if there is none. */
export function specificRemedy(rule: string, impacts: readonly Impact[], world: World): string | undefined {
  const own = impacts.filter(({ kind }) => rule === `outage/${kind}`);
  const need = own[0]?.class['needs'];
  if (need && own.every((impact) => impact.class['needs'] === need)) return NEED_REMEDIES[need];
  if (own[0] && own.every(({ cause }) => cause.some(({ code }) => code === 'only-holders'))) return MOVE_ADDRESS;
  if (own[0] && own.every((impact) => impact.class['voters'])) return THIRD_MEMBER;
  if (own[0] && isOnlyFailures(world.plan) && FAILURE_REMEDIES[own[0].kind]) return FAILURE_REMEDIES[own[0].kind];
  if (own[0] && awaitsNewPool(own[0], world)) return SECOND_POOL;
  return own[0] && REMEDIES[own[0].kind]?.(own, world);
}

const MAX_REMEDIES = 3;

const remedyOf = ({ remedy, recovery }: Installation): string => `${remedy} Check recovery with: ${recovery.command}`;

/** Keyed by the location of an installation or budget. */
const remediesOf = memoize((inventory: Inventory): ReadonlyMap<string, string> => {
  const remedies = new Map<string, string>();
  for (const { budget, owner } of ownedBudgets(inventory))
    remedies.set(
      addressOf(placeOf(budget)),
      `${owner} owns this PodDisruptionBudget, which may protect data. Keep it, and follow the operator's procedure for node maintenance.`,
    );
  for (const installation of installationsOf(inventory)) {
    const budgets = installation.members.flatMap(({ workload }) => budgetsOf(workload));
    for (const place of [installation.place, ...budgets.map((budget) => placeOf(budget))])
      remedies.set(addressOf(place), remedyOf(installation));
  }
  return remedies;
});

/** The remedies of the operators among an outage's causes. They replace the general advice, which may put their data at risk. */
export function operatorRemedies(impacts: readonly Impact[], inventory: Inventory): string | undefined {
  const remedies = remediesOf(inventory);
  if (remedies.size === 0) return undefined;
  const found = new Set(impacts.flatMap(({ cause }) => cause.flatMap(({ place }) => remedies.get(addressOf(place)) ?? [])));
  return found.size > 0 ? [...found].slice(0, MAX_REMEDIES).join('\n\n') : undefined;
}
