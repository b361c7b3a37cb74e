import type { Inventory } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { omit } from '../../model/values.js';
import type { Fragment } from '../../input/read/fragment.js';
import { joinFragments } from '../../input/read/join/join.js';
import { readDocument } from '../../input/read/kubectl/kubectl.js';
import { asBuiltIn, type DesiredObject, keyOf, kindOf } from '../../input/read/desired-object.js';
import { isPodAutoscaler, replicasAfterApply, scaleRanges, scaleTargetOf } from './replicas.js';
import { withUpdatedRequests } from './requests.js';
import { needsRollout, type Rollout, rollOut } from './rollout.js';
import { RolloutScheduler } from '../../kubernetes/scheduler/rollout-scheduler.js';
import { withoutSuperseded } from './supersede.js';
import { dumpedWorkloads, observedLookup, type UpdateContext, updateOf } from './workloads.js';

export interface Manifests {
  /** By key, in the order in which their pods are scheduled. */
  readonly objects: ReadonlyMap<string, DesiredObject>;
  /** What was applied before. An object that only this has is deleted. */
  readonly previous: ReadonlyMap<string, DesiredObject>;
  /** The previous versions of the objects that are changed or deleted. */
  readonly replaced: readonly DesiredObject[];
  /** Pod autoscalers in the snapshot. */
  readonly autoscalers: readonly DesiredObject[];
}

export interface Applied {
  readonly fragments: readonly Fragment[];
  readonly rollouts: readonly Rollout[];
  readonly deletions: readonly Rollout[];
  /** The facts of `Manifests.replaced`. */
  readonly replaced: readonly Fragment[];
}

/** The facts that an object states. Bare pods, which are mostly hooks and tests, and patches of nodes state none. */
export function factsOf(object: DesiredObject): readonly Fragment[] {
  const { value, place } = object;
  return factsByPlace(value).getOrInsertComputed(place.file + place.pointer, () =>
    ['Pod', 'Node'].includes(kindOf(object)) ? [] : readDocument(asBuiltIn(object), place).fragments,
  );
}

/** An unchanged manifest has the same value on both sides, so it is read once. */
const factsByPlace = memoize((_: DesiredObject['value']) => new Map<string, readonly Fragment[]>());

/** The facts of one cluster after its manifests are applied. `observed` is empty when there is no snapshot. */
export function applyManifests(observed: readonly Fragment[], manifests: Manifests): Applied {
  const [inventory] = joinFragments(observed).inventories;
  const objects = [...manifests.objects.values()];
  const deleted = [...manifests.previous].filter(([key]) => !manifests.objects.has(key));
  const deletedKeys = new Set(deleted.map(([key]) => key));
  const applied = objects.flatMap(factsOf);
  const workloads = [...applied, ...observed].flatMap((fragment) => fragment.workloads ?? []);
  const context: UpdateContext = {
    findObserved: observedLookup(inventory ?? { workloads: [] }),
    dumped: dumpedWorkloads(observed),
    ranges: scaleRanges([...manifests.autoscalers.filter((object) => !deletedKeys.has(keyOf(object))), ...objects]),
    previous: manifests.previous,
    hasDnsAutoscaler: workloads.some(({ name }) => /dns.*autoscaler/.test(name)),
  };
  const updatesOf = (object: DesiredObject): Rollout[] =>
    (factsOf(object)[0]?.workloads ?? []).map((workload) => updateOf(object, workload, context));
  const deletions = deleted.flatMap(([, object]) => updatesOf(object)).map((update) => ({ ...update, pods: [] }));
  const rollouts = scheduleAll(objects.flatMap(updatesOf), deletions, inventory);
  const previous = [...manifests.previous.values()].flatMap(factsOf);
  const remaining = withoutSuperseded(observed, { applied, previous, deletedKeys, rollouts: [...rollouts, ...deletions] });
  // The cluster is still named after its snapshot, and still consists of the snapshot's files.
  const at = (observed[0] ?? applied[0] ?? previous[0])?.at;
  const replaced = replacedFacts(manifests);
  if (!at) return { fragments: [], rollouts, deletions, replaced };
  const updated = withUpdatedRequests(remaining, inventory?.nodes ?? [], [...rollouts, ...deletions]);
  return { fragments: [...updated, ...declaredFragments(applied, rollouts, at)], rollouts, deletions, replaced };
}

/** An autoscaler decides how many pods its workload had, so its edit replaces that workload too. */
function replacedFacts({ replaced, previous, autoscalers }: Manifests): Fragment[] {
  if (replaced.length === 0) return [];
  const ranges = scaleRanges([...autoscalers, ...previous.values()]);
  const scaled = replaced.filter(isPodAutoscaler).flatMap((autoscaler) => previous.get(scaleTargetOf(autoscaler)) ?? []);
  return [...new Set([...replaced, ...scaled])].flatMap((object) => {
    const range = ranges.get(keyOf(object));
    const replicas = range && replicasAfterApply(object, { observed: undefined, range, wasDeclared: false });
    if (replicas === undefined) return factsOf(object);
    return factsOf(object).map((facts) => ({ ...facts, workloads: (facts.workloads ?? []).map((one) => ({ ...one, replicas })) }));
  });
}

function scheduleAll(updates: Rollout[], deletions: readonly Rollout[], inventory: Inventory | undefined): Rollout[] {
  if (!inventory || inventory.nodes.length === 0) return updates;
  const changed = updates.filter(needsRollout);
  const released = new Set([...deletions, ...changed].flatMap(({ observed }) => observed ?? []));
  const scheduler = new RolloutScheduler(
    inventory,
    released,
    changed.map(({ workload }) => workload),
  );
  const waiting = new Map<object, Rollout>(changed.map((update) => [update.workload, update]));
  const done = new Map<Rollout, Rollout>();
  function schedule(workload: object): void {
    const update = waiting.get(workload);
    if (!update) return;
    waiting.delete(workload);
    for (const target of scheduler.affinityTargets(update.workload)) schedule(target);
    done.set(update, rollOut(update, scheduler));
  }
  for (const { workload } of changed) schedule(workload);
  return updates.map((update) => done.get(update) ?? update);
}

const LISTS = ['budgets', 'services', 'webhooks', 'apiUses', 'objects'] as const;

/** One fragment with the common lists of all objects, and one for each object that states anything else. */
function declaredFragments(applied: readonly Fragment[], rollouts: readonly Rollout[], at: Fragment['at']): Fragment[] {
  const empty: Fragment = { format: 'kubectl', authority: 'dumped', at, problems: [] };
  const lists = LISTS.map((key) => [key, applied.flatMap((fragment): readonly unknown[] => fragment[key] ?? [])] as const);
  const pods = rollouts.flatMap((rollout) => rollout.pods ?? []);
  const combined: Fragment = {
    ...empty,
    ...(pods.length > 0 && { pods }),
    ...Object.fromEntries(lists.filter(([, items]) => items.length > 0)),
    ...(rollouts.length > 0 && { workloads: rollouts.map(({ workload }) => workload) }),
  };
  const others = applied.map((fragment) => ({ ...omit(fragment, [...LISTS, 'workloads', 'cluster', 'systemUid']), ...empty }));
  return [...others.filter((fragment) => Object.keys(fragment).length > Object.keys(empty).length), combined];
}
