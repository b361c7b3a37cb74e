import { posix } from 'node:path';
import { type DesiredObject, isWorkload, keyOf, kindOf, nameOf, namespaceOf, withDefaultNamespace } from '../input/read/desired-object.js';
import { numberAt, textAt } from '../model/values.js';
import { isDeployer } from './deployer-kinds.js';
import { workloadKey } from './desired/workloads.js';
import type { GitOpsSettings } from '../model/options.js';
import { SHARED, type Snapshot, UNNAMED } from './repository.js';
import { hiddenLookup } from './blind-spots.js';
import { compareObjects } from './compare-objects.js';
import type { DeployedObject, Deployer, Move, Removal } from './delivery.js';
import type { Deployments, OwnedGap } from './deploy.js';
import { removalLookup } from './removal.js';
import { environmentOf, isSnapshotOf, snapshotNames } from './targets.js';
import type { Finding } from '../model/finding.js';
import { scopeApplier } from './custom-scopes.js';
import { sharedObjectFindings } from './shared-objects.js';

/** The desired state of one cluster before and after a change. Objects are keyed by `keyOf`. */
export interface ClusterChange {
  readonly name: string;
  /** The targets that deploy to it, apart from the shared one. */
  readonly targets: readonly string[];
  /** Its snapshot in the head, if it has one. */
  readonly snapshot: Snapshot | undefined;
  /** The target that was chosen for the snapshot among several that fit it. */
  readonly guessedTarget?: string | undefined;
  readonly base: ReadonlyMap<string, DeployedObject>;
  /** Also has the objects that leave the repository and are not deleted. */
  readonly head: ReadonlyMap<string, DeployedObject>;
  /** What becomes of each object that leaves the repository. */
  readonly removals: ReadonlyMap<string, Removal>;
  /** The objects that change their deployer, and that the former one would prune. */
  readonly moves: ReadonlyMap<string, Move>;
  /** The added objects and deployers that the base may have too, in a part that was not rendered. */
  readonly maybeOld: ReadonlySet<string>;
  /** What was not rendered for the cluster. */
  readonly gaps: Readonly<Record<'base' | 'head', readonly OwnedGap[]>>;
  /** The same change once someone has pruned the objects whose removal is pending. Undefined if there are none. */
  readonly afterPruning?: ClusterChange;
  /** What deploys to the cluster, by id. */
  readonly deployers: Readonly<Record<'base' | 'head', ReadonlyMap<string, Deployer>>>;
  /** The warnings about objects that have several deployers. */
  readonly conflicts: Readonly<Record<'base' | 'head', readonly Finding[]>>;
  /** The keys of added, changed and deleted objects. */
  readonly changed: readonly string[];
  /** The changed keys that the head declares several times, with different content. */
  readonly ambiguous: readonly string[];
}

interface Binding extends Pick<ClusterChange, 'guessedTarget'> {
  readonly targets: readonly string[];
}

type Targets = Deployments['targets'];

/** Pairs the targets of both sides with each other and with the snapshots. */
export function clusterChanges(
  base: Deployments,
  head: Deployments,
  snapshots: readonly Snapshot[],
  settings: GitOpsSettings,
): ClusterChange[] {
  const renamed = renamedTargets(base.targets, head.targets);
  const headName = (target: string): string => renamed.get(target) ?? target;
  const before: Targets = new Map([...base.targets].map(([name, objects]) => [headName(name), objects]));
  const names = [...new Set([...before.keys(), ...head.targets.keys()])].filter((name) => name !== SHARED).sort();
  const bound = snapshots.map((snapshot) => {
    const named = names.filter((name) => isSnapshotOf(snapshot, name, settings));
    const binding: Binding =
      snapshots.length > 1 || named.length > 0
        ? { targets: named }
        : inferTargets(snapshot, names, (name) => before.get(name) ?? head.targets.get(name)!);
    return { name: snapshot.inventory.name, snapshot, ...binding };
  });
  const unbound = names.filter((name) => !bound.some(({ targets }) => targets.includes(name)));
  if (bound.length + unbound.length === 0) unbound.push(UNNAMED);
  const removalOf = removalLookup(base, head, headName);
  const isHidden = hiddenLookup({ deployments: head, headName: (name) => name }, { deployments: base, headName });
  return [...bound, ...unbound.map((name) => ({ name, snapshot: undefined, targets: [name] }))].map((cluster) => {
    const { snapshot, targets } = cluster;
    const all = [before, head.targets].flatMap((side) => [SHARED, ...targets].flatMap((target) => side.get(target) ?? []));
    const withScope = scopeApplier(all);
    const byKey = (objects: readonly DeployedObject[]): Map<string, DeployedObject[]> =>
      Map.groupBy(withObservedNamespaces(objects, snapshot).map(withScope), keyOf);
    const declared = (side: Targets): Map<string, DeployedObject[]> => {
      const own = targets.flatMap((target) => side.get(target) ?? []);
      return new Map([...byKey(side.get(SHARED) ?? []), ...byKey(own)]);
    };
    const deployersOf = (side: Deployments, rename: (target: string) => string): Map<string, Deployer> =>
      new Map([...side.deployers].flatMap(([name, own]) => (name === SHARED || targets.includes(rename(name)) ? [...own] : [])));
    const deployers = { base: deployersOf(base, headName), head: deployersOf(head, (name) => name) };
    const [old, now] = [declared(before), declared(head.targets)];
    const maybeOld = new Set([
      ...[...now].flatMap(([key, objects]) => (!old.has(key) && objects.some(isHidden) ? [key] : [])),
      // A deployer may live in another cluster than its objects.
      ...[...deployers.head].flatMap(([id, { object }]) => (object && !deployers.base.has(id) && isHidden(object) ? [id] : [])),
    ]);
    const isOwn = (target: string): boolean => target === SHARED || targets.includes(target);
    const gaps = { base: base.gaps.filter(({ target }) => isOwn(headName(target))), head: head.gaps.filter(({ target }) => isOwn(target)) };
    const conflicts = { base: sharedObjectFindings(old.values(), base), head: sharedObjectFindings(now.values(), head) };
    const compare = (deleted: readonly Removal['outcome'][]): ClusterChange => ({
      ...cluster,
      deployers,
      maybeOld,
      gaps,
      conflicts,
      ...compareObjects(old, now, removalOf, deleted),
    });
    const merged = compare(['deleted']);
    const isPending = [...merged.removals.values()].some(({ outcome }) => outcome === 'pending');
    return isPending ? { ...merged, afterPruning: compare(['deleted', 'pending']) } : merged;
  });
}

/** A target that disappears while another with mostly the same objects appears was renamed. Maps old names to new ones. */
function renamedTargets(base: Targets, head: Targets): Map<string, string> {
  const renamed = new Map<string, string>();
  for (const [name, objects] of head) {
    if (base.has(name)) continue;
    const keys = new Set(objects.map(keyOf));
    const old = [...base].find(
      ([other, own]) => !head.has(other) && !renamed.has(other) && own.filter((object) => keys.has(keyOf(object))).length * 2 > own.length,
    );
    if (old) renamed.set(old[0], name);
  }
  return renamed;
}

/**
 * The targets of the only snapshot when no name matches: the only target, else those whose workloads it runs, else the closest of those
 * that compete.
 */
function inferTargets(snapshot: Snapshot, names: readonly string[], objectsOf: (name: string) => readonly DesiredObject[]): Binding {
  const hasEnvironment = snapshotNames(snapshot).some(environmentOf);
  const possible = names.filter((name) => !hasEnvironment || environmentOf(name) === undefined);
  const withWorkloads = possible.filter((name) => objectsOf(name).some((object) => !isDeployer(object)));
  if (withWorkloads.length <= 1) return { targets: possible };
  const running = new Map(snapshot.inventory.workloads.map((workload) => [workloadKey(workload), workload.replicas]));
  const matches = (name: string): string[] => [...new Set(objectsOf(name).filter(isWorkload).map(keyOf))].filter((key) => running.has(key));
  const all = possible.flatMap(matches);
  if (new Set(all).size === all.length) return { targets: possible.filter((name) => matches(name).length > 0) };
  const hasSameReplicas = (object: DesiredObject): boolean =>
    running.has(keyOf(object)) && running.get(keyOf(object)) === numberAt(object.value, 'spec.replicas');
  // Production only breaks ties.
  const score = (name: string): number =>
    2 * (matches(name).length + objectsOf(name).filter(hasSameReplicas).length) + Number(environmentOf(name) === 'prod');
  const [first, second] = possible.toSorted((a, b) => score(b) - score(a)) as [string, string | undefined];
  return second !== undefined && score(first) === score(second) ? { targets: [] } : { targets: [first], guessedTarget: first };
}

/** Manifests without a namespace get it from the command that applies them. The snapshot shows it for those of the same folder. */
function withObservedNamespaces(objects: readonly DeployedObject[], snapshot: Snapshot | undefined): readonly DeployedObject[] {
  const open = objects.filter(({ value }) => textAt(value, 'metadata.namespace') === undefined);
  if (!snapshot || open.length === 0) return objects;
  const shortKey = (object: DesiredObject): string => `${kindOf(object)} ${nameOf(object)}`;
  const observed = Map.groupBy(
    snapshot.objects.filter(({ value }) => textAt(value, 'metadata.namespace') !== undefined),
    shortKey,
  );
  const onlyNamespace = (group: readonly DesiredObject[]): string | undefined => {
    const namespaces = new Set(group.flatMap((object) => observed.get(shortKey(object)) ?? []).map(namespaceOf));
    return namespaces.size === 1 ? [...namespaces][0] : undefined;
  };
  const objectFolder = ({ place }: DesiredObject): string => posix.dirname(place.file);
  const byFolder = new Map([...Map.groupBy(open, objectFolder)].map(([folder, group]) => [folder, onlyNamespace(group)]));
  return objects.map((object) => ({
    ...object,
    ...withDefaultNamespace(object, onlyNamespace([object]) ?? byFolder.get(objectFolder(object))),
  }));
}
