import { fitsTemplate } from '../../../kubernetes/node-template.js';
import { amountsOf } from '../../../kubernetes/quantity.js';
import { sumOf } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import type { NodeTemplate } from '../../../model/rollout.js';
import { inventoryPod } from '../workload/inventory-pod.js';
import { originalPodName } from '../workload/pod-names.js';
import type { PodSet, RunningPod, SelectedPod } from '../workload/pod-set.js';
import type { AddedNodes, SchedulingRequest } from './types.js';
import { type PodLocation, volumeZoneOf } from './volumes.js';

/** The nodes of one step, and what has been placed on them. */
interface Pool {
  readonly names: readonly string[];
  readonly template: NodeTemplate | undefined;
  /** The schedulable nodes. */
  readonly open: Set<string>;
  readonly requested: Map<string, number>;
  readonly volumeZones: Set<string>;
}

const ON_ADDED_NODE: PodLocation = { host: undefined, nodeClass: undefined };

/** A name may stand for several nodes. */
const sizeOf = ({ names, template, open }: Pool): number => (open.size * (template?.count ?? names.length)) / names.length;

const keyOf = ({ facts }: PodSet, pod: Pick<RunningPod, 'name'>): string => `${facts.key} ${originalPodName(pod)}`;

const isClosed = (pool: Pool | undefined): boolean => pool?.template !== undefined && pool.open.size === 0;

function hasZone({ template, volumeZones }: Pool, zone: string | undefined): boolean {
  if (zone === undefined || !template || volumeZones.has(zone)) return true;
  return volumeZones.size < template.maxZones && (template.zones?.includes(zone) ?? true);
}

/** Compares totals: fragmentation and DaemonSet pods are ignored. */
function hasCapacity({ template, requested }: Pool, size: number, requests: readonly [string, number][]): boolean {
  const allocatable = template?.allocatable && amountsOf(template.allocatable);
  return (
    !allocatable ||
    (requests.every(([name, amount]) => amount <= (allocatable[name] ?? Infinity)) &&
      requests.every(([name, amount]) => (requested.get(name) ?? 0) + amount <= size * (allocatable[name] ?? Infinity)))
  );
}

export function createAddedNodes(inventory: Inventory, sets: readonly PodSet[]): AddedNodes {
  const pools: Pool[] = [];
  const poolOf = new Map<string, Pool>();
  /** The pool that took each pod last. */
  const placed = new Map<string, Pool>();
  const joined = new Set<string>();
  const open = new Set<string>();
  /** Pods without a location, except the original ones, whose node the inventory names. */
  const podsOnAddedNodes = (set: PodSet): readonly SelectedPod[] =>
    set.pods.flatMap((pod) =>
      pod.host === undefined && pod.nodeClass === undefined && !pod.terminating && !inventoryPod(set.facts, pod.name) ? [{ set, pod }] : [],
    );
  /** How many replicas required anti-affinity allows in these pools. */
  function replicaLimit({ facts }: PodSet, eligible: readonly Pool[]): number {
    if (facts.zoneSpreading === 'apart') return sumOf(eligible, (pool) => Math.min(sizeOf(pool), pool.template?.maxZones ?? Infinity));
    return facts.spreading === 'required' ? sumOf(eligible, sizeOf) : Infinity;
  }

  function place(request: SchedulingRequest): PodLocation | undefined {
    const { set, replaced } = request;
    if (open.size === 0) return undefined;
    const eligible = pools.filter((pool) => sizeOf(pool) > 0 && (!pool.template || fitsTemplate(pool.template, set.facts)));
    const limit = replicaLimit(set, eligible);
    if (limit < Infinity && podsOnAddedNodes(set).length >= limit) return undefined;
    const zone = volumeZoneOf(inventory, request);
    const key = keyOf(set, replaced ?? { name: String(set.pods.length) });
    const requests = Object.entries({ ...amountsOf(set.facts.requests ?? {}), ...amountsOf({ pods: 1 }) });
    if (!eligible.includes(placed.get(key)!)) {
      const pool = eligible.find((candidate) => hasZone(candidate, zone) && hasCapacity(candidate, sizeOf(candidate), requests));
      if (!pool) return undefined;
      placed.set(key, pool);
      if (zone !== undefined) pool.volumeZones.add(zone);
      for (const [name, amount] of requests) pool.requested.set(name, (pool.requested.get(name) ?? 0) + amount);
    }
    return ON_ADDED_NODE;
  }

  return {
    expect(names, template) {
      if (names.length === 0) return;
      pools.push({ names, template, open: new Set(), requested: new Map(), volumeZones: new Set() });
      for (const name of names) poolOf.set(name, pools.at(-1)!);
    },
    areExpected: () => pools.some(({ names }) => !joined.has(names[0]!)),
    arePreferred: () => pools.at(-1)?.template?.isPreferred === true,
    join(names) {
      for (const name of names) {
        joined.add(name);
        open.add(name);
        poolOf.get(name)?.open.add(name);
      }
    },
    has: (name) => joined.has(name),
    isOpen: () => open.size > 0,
    leave(names) {
      for (const name of names) {
        open.delete(name);
        poolOf.get(name)?.open.delete(name);
      }
    },
    place,
    displaced: () => sets.flatMap(podsOnAddedNodes).filter(({ set, pod }) => open.size === 0 || isClosed(placed.get(keyOf(set, pod)))),
  };
}
