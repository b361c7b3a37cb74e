/** Compares the dependency graphs before and after a merge: which needs are unmet afterwards that were not before. */
import { DNS, nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../model/edge.js';
import { ROUTE_HOST } from '../../kubernetes/dependencies/address-index.js';
import { addressEdges } from '../../kubernetes/dependencies/extractors/addresses.js';
import { graphOf } from '../../kubernetes/dependencies/graph.js';
import { uniqueBy } from '../../model/collections.js';
import { memoize } from '../../model/memoize.js';
import type { ClusterChange } from '../clusters.js';
import { deletionsOf, isContainment } from './deletions.js';
import { dnsNeeds } from './dns-needs.js';
import { HEALTH_CHECKS, linkNeeds } from './link-needs.js';
import { withDoubtOfSandbox } from './sandboxes.js';
import { podNeeds } from './pod-needs.js';
import { manifestNeeds, type Need } from './manifest-needs.js';
import { probeNeeds } from '../validation/rollout/probes.js';
import { mayOwnOnlySomeFields } from '../validation/verdict.js';
import { type MergeSide, shortName, sidesOf } from './sides.js';
import { lacksManifest, mayBeUnrendered } from './unknown-sources.js';
import { isInWholeNamespace } from './whole-namespaces.js';

/**
 * `deleted`: the merge deletes the target. `abandoned`: it stays, but nothing updates it. `mismatch`: it lacks a port or key, or a policy
 * denies it. `absent`: the snapshot shows that it does not exist. `undeclared`: a reference moves from a declared object to
 * one that nothing in the repository can create, the change creates the target in another namespace, or only a manifest could create it.
 * `unknown`: neither manifests nor a snapshot tell.
 */
export type Failure = 'deleted' | 'abandoned' | 'mismatch' | 'absent' | 'undeclared' | 'unknown';

export interface UnmetNeed {
  readonly need: Need;
  readonly failure: Failure;
  /** The same field of the same object had its need met before the change. */
  readonly wasMet: boolean;
}

/** Other checks cover scheduling, the pods of Services and admission webhooks. Ownership is no need. */
const isCompared = (need: Need): boolean =>
  need.via === 'namespace' ||
  (['reference', 'storage', 'route', 'address', 'policy', 'declared'].includes(need.type) && !need.fromPods) ||
  (need.type === 'selection' && need.port !== undefined) ||
  (need.type === 'api-extension' && !isContainment(need) && !/^\w*Webhook /.test(need.to) && !/^\w*Webhook /.test(need.from));

/** A pull secret is optional only for public images. */
const isRequired = ({ optional, via, to }: Need): boolean => (!optional || via === 'imagePullSecrets') && !to.includes('${');

function needsOf(side: MergeSide, before: MergeSide): Need[] {
  const { inventory } = side;
  const edges = inventory ? graphOf(inventory).edges : [];
  // A name in a value is an edge only while it resolves, so it is looked up in the earlier state too.
  const named = inventory && before.inventory && side !== before ? addressEdges(inventory, before.inventory) : [];
  const ofManifests = [manifestNeeds, linkNeeds, podNeeds, probeNeeds, dnsNeeds].flatMap((find) => find(side, before));
  const all = [...edges, ...named, ...ofManifests].filter((need) => isCompared(need) && isRequired(need));
  return uniqueBy(all, (need) => `${fieldOf(need)} ${targetOf(need)} ${need.type}`);
}

const fieldOf = ({ from, via }: Need): string => `${from} ${via}`;
const targetOf = ({ to, port, part }: Need): string => `${to} ${port} ${part}`;
const alternativesOf = ({ from, anyOf }: Need): string => `${from} ${anyOf}`;

/** Kubernetes creates these itself, and an ingress controller or cert-manager often creates the certificate of a route. */
const mayAppear = ({ to, type }: Need): boolean =>
  /^PriorityClass system-|^ConfigMap .*\/kube-root-ca\.crt$|^Namespace (?:default|kube-\w+)$/.test(to) ||
  (type === 'route' && to.startsWith('Secret '));

/** Kinds whose existence manifests can show. */
const isObject = (id: EntityId): boolean =>
  !/^(?:Address|Component|LoadBalancer|Node|NodeLabel|Registry|PersistentVolume)$/.test(nameOfEntity(id).kind);

function failureOn({ inventory, providers, objects }: MergeSide, need: Need): Failure | undefined {
  const provider = providers.get(need.to);
  if (need.problem !== undefined) return provider?.object.partial ? undefined : 'mismatch';
  if (provider || objects.has(need.to) || !isObject(need.to) || mayAppear(need) || need.optional) return undefined;
  const exists = inventory && graphOf(inventory).entities.get(need.to)?.exists;
  if (exists) return undefined;
  return exists === false ? 'absent' : 'unknown';
}

function mayHaveOtherKeys(id: EntityId, { head }: ClusterChange): boolean {
  const object = /^(?:ConfigMap|Secret) /.test(id) ? head.get(id) : undefined;
  return object !== undefined && mayOwnOnlySomeFields(object);
}

const withoutNamespace = (key: string): string => key.replace(/ [^/]*\//, ' ');

/** An object of the same kind and name that the change creates in another namespace, where nothing uses the object. */
function misplacedNamesake(id: EntityId, cluster: ClusterChange): string | undefined {
  const { inventory, providers } = sidesOf(cluster).after;
  const isCreated = (key: string): boolean => !cluster.base.has(key) && !cluster.maybeOld.has(key);
  const isUnused = (other: EntityId): boolean => !inventory || !graphOf(inventory).neededBy.has(other);
  return [...providers].find(
    ([other, { key }]) => isCreated(key) && withoutNamespace(other) === withoutNamespace(id) && isUnused(other),
  )?.[0];
}

/** The needs of those that use an address, for the object that holds it. */
function needsThroughAddress(held: Need, all: readonly Need[]): Need[] {
  const { name } = nameOfEntity(held.from);
  return all
    .filter(({ to }) => to === held.from)
    .map(({ from, via, place }) => ({
      ...held,
      from,
      place,
      via: `${name} in ${via}`,
      ...(held.via === ROUTE_HOST && { unless: 'that name now resolves elsewhere' }),
    }));
}

export const unmetNeedsOf = memoize((cluster: ClusterChange): UnmetNeed[] => {
  const { before, after } = sidesOf(cluster);
  const { gone, abandoned } = deletionsOf(cluster);
  const [old, now] = [needsOf(before, before), needsOf(after, before)];
  const createdNamespaces = new Set([...cluster.deployers.head.values()].map(({ createsNamespace }) => `Namespace ${createsNamespace}`));
  // The dependency graph does not have every kind.
  const isDeleted = (id: EntityId): boolean =>
    gone.has(id) || (cluster.base.has(id) && !cluster.head.has(id) && !before.providers.has(id) && !after.providers.has(id));
  const failureAfter = (need: Need): Failure | undefined => {
    if (isDeleted(need.to)) return need.part === undefined ? 'deleted' : undefined;
    if (abandoned.has(need.to)) return 'abandoned';
    return createdNamespaces.has(need.to) ? undefined : failureOn(after, need);
  };
  const failedBefore = Map.groupBy(
    old.filter((need) => failureOn(before, need)),
    targetOf,
  );
  const metBefore = Map.groupBy(
    old.filter((need) => !failureOn(before, need)),
    fieldOf,
  );
  const isOldFault = (need: Need): boolean =>
    failedBefore.get(targetOf(need))?.some(({ from }) => need.problem === undefined || from === need.from || gone.has(from)) ?? false;
  // An edge to one of several providers disappears with that provider.
  const alternatives = Map.groupBy(now, alternativesOf);
  const stranded = old.filter(
    (need) => need.anyOf && need.type !== 'selection' && gone.has(need.to) && !alternatives.has(alternativesOf(need)),
  );
  const usersOf = (need: Need): Need[] =>
    need.from.startsWith('Address ') ? needsThroughAddress(need, now) : [withDoubtOfSandbox(need, after, before)];
  const unresolvedOn = (side: MergeSide, needs: readonly Need[]): Need[] =>
    needs.filter((need) => need.basis === 'stated' && failureOn(side, need) === 'unknown');
  const unresolved = { before: unresolvedOn(before, old), after: unresolvedOn(after, now) };
  const stillNeeded = new Set(now.map((need) => `${fieldOf(need)} ${need.to}`));
  const unmet = [...now, ...stranded].flatMap((need): UnmetNeed[] => {
    const failure = gone.has(need.from) ? undefined : failureAfter(need);
    if (!failure || (isContainment(need) && failure !== 'absent')) return [];
    if (failure !== 'deleted' && failure !== 'abandoned' && isOldFault(need)) return [];
    if (need.anyOf && alternatives.get(alternativesOf(need))?.some((other) => !failureAfter(other))) return [];
    const earlier = metBefore.get(fieldOf(need)) ?? [];
    const wasMet = earlier.some(({ to }) => to === need.to || !stillNeeded.has(`${fieldOf(need)} ${to}`));
    if (failure === 'mismatch' && !wasMet && need.from !== DNS && mayHaveOtherKeys(need.to, cluster))
      return [{ need, failure: 'unknown', wasMet }];
    if (failure !== 'unknown') return [{ need, failure, wasMet }];
    const isMisplaced = need.basis === 'stated' && misplacedNamesake(need.to, cluster) !== undefined;
    const isUndeclared =
      isMisplaced ||
      lacksManifest(need, cluster) ||
      (wasMet && !mayBeUnrendered(need.to, cluster)) ||
      (need.basis === 'stated' && need.via !== HEALTH_CHECKS && isInWholeNamespace(need.to, unresolved, cluster));
    return isUndeclared || need.basis === 'stated' ? [{ need, failure: isUndeclared ? 'undeclared' : failure, wasMet }] : [];
  });
  return unmet.flatMap((one) => usersOf(one.need).flatMap((need) => (gone.has(need.from) ? [] : { ...one, need })));
});

function namesakeHint(id: EntityId, cluster: ClusterChange): string {
  const created = misplacedNamesake(id, cluster);
  if (created !== undefined) return ` (the change creates ${shortName(created)})`;
  const isNamesake = (key: string): boolean => withoutNamespace(key) === withoutNamespace(id);
  const declared = id.includes('.fluxcd.io ') ? [...cluster.head.keys()].find(isNamesake) : undefined;
  return declared === undefined ? '' : ` (it has ${shortName(declared)})`;
}

export function describeFailure({ need, failure }: UnmetNeed, cluster: ClusterChange): string {
  const target = shortName(need.to);
  const { gone, abandoned } = deletionsOf(cluster);
  if (failure === 'mismatch') return need.problem!;
  const hint = namesakeHint(need.to, cluster);
  if (failure === 'absent') return `${target} is neither in the snapshot nor in the repository${hint}`;
  if (failure === 'undeclared') return `${target} is not in the repository${hint}`;
  if (failure === 'abandoned') return `${target} is no longer updated by ${shortName(abandoned.get(need.to)!)}`;
  const cause = gone.get(need.to)?.cause ?? need.to;
  if (cause === need.to) return `${target} is deleted`;
  return `${target} is deleted ${cluster.head.has(cause) ? 'by the change of' : 'with'} ${shortName(cause)}`;
}
