/** The lists that each of the gate's two tests reads. */
import { healthReports } from '../../kubernetes/addons/health.js';
import { DEFINITIONS, RESOURCE_SLICES } from '../../input/collect/health.js';
import type { Resource } from '../../input/collect/resources.js';
import { lazy } from '../../model/memoize.js';
import { qualifiedKind } from '../../model/resource.js';
import { isGraphSource } from '../../input/read/kubectl/snapshot-sources.js';
import { type Comparison, type Difference } from './recovery/difference.js';
import { unseenOfNodes } from './recovery/returned-node/descriptions.js';
import { firstOf } from '../../model/list.js';
import { recordOf, stringOf } from '../../model/values.js';
import type { ClusterState } from './state.js';

const CORE = ['nodes', 'pods', 'deployments.apps', 'daemonsets.apps', 'statefulsets.apps', 'replicasets.apps', 'services'];
const BUDGETS = 'poddisruptionbudgets.policy';

/** The lists without which nothing can be said about recovery. */
export const healthSources = lazy((): readonly string[] => [
  ...CORE,
  'endpoints',
  'endpointslices.discovery.k8s.io',
  ...healthReports().map(({ group, plural }) => qualifiedKind({ group, kind: plural })),
]);

/** Whether a list can only show the use of a removed API version, which no drain or reboot depends on. */
export const isOnlyForUpgrades = ({ kind, fields, isForGate }: Resource): boolean =>
  (!fields && !isForGate) || kind === 'PodSecurityPolicy';

/** The lists that the simulation of a step reads. */
export const stepSources = (resources: readonly Resource[]): string[] =>
  resources.filter((resource) => !isOnlyForUpgrades(resource) && !resource.isForGate).map(({ name }) => name);

/**
 * Those of the lists that a state lacks, each with the reason. As in `lint`, the lists that only add dependencies may be forbidden. A
 * type that had objects `before` must still be served: an API server that has just started may not know it yet.
 */
export function unreadSources(state: ClusterState, names: readonly string[], before: ClusterState | undefined): string[] {
  return names.flatMap((name) => {
    const status = state.sources[name] ?? ([...CORE, BUDGETS].includes(name) ? 'missing' : 'not-served');
    if (status === 'collected' || status === 'empty' || (status === 'forbidden' && isGraphSource(name))) return [];
    const isNeeded = status !== 'not-served' || (healthSources().includes(name) && before?.sources[name] === 'collected');
    return isNeeded ? `${name} (${String(status)})` : [];
  });
}

/** Lists of objects, as opposed to the other requests of `collect`. */
const listsOf = ({ sources }: ClusterState): string[] =>
  Object.keys(sources).filter((name) => !/^(?:metrics|kubelets|configmaps\/.*|\w+-names)$/.test(name));
export const isListed = (status: unknown): boolean => status === 'collected' || status === 'empty';

/** A list that had objects and now fails shows a fault, such as a conversion webhook that is down or a definition that was deleted. */
export const lostSources = ({ before, now }: Comparison): Difference[] =>
  listsOf(now).flatMap((name): Difference[] => {
    const status = now.sources[name];
    if (before.sources[name] !== 'collected' || (status !== 'failed' && status !== 'not-served')) return [];
    const error = stringOf(recordOf(now.snapshot.errors)[name]);
    const predicate = status === 'failed' ? `can no longer be listed${error && `: ${error}`}` : 'is no longer served';
    return [{ check: 'object', object: name, aspect: 'listed', message: `the resource ${name} ${predicate}`, outcome: 'blocks' }];
  });

/** What the comparison of two states cannot show, as sentences. */
export function unseenIn(before: ClusterState, now: ClusterState): string[] {
  const isUnread = (status: unknown): boolean => status === 'forbidden' || status === 'failed';
  const unread = Map.groupBy(
    listsOf(now).filter((name) => isUnread(now.sources[name])),
    (name) => String(now.sources[name]),
  );
  const unknown = listsOf(now).filter((name) => isUnread(before.sources[name]) && isListed(now.sources[name]));
  const HEALTH = 'restart counts, most conditions, Leases, VolumeAttachments, quotas and events';
  return [
    ...[...unread].map(
      ([status, names]) =>
        `${firstOf(names, 6)} could not be listed (${status})${status === 'forbidden' ? ': update the role from docs/reference/snapshots.md' : ''}`,
    ),
    ...(isUnread(now.sources[DEFINITIONS])
      ? ['the custom resources, other than those of known add-ons, are unknown without their definitions']
      : []),
    ...(unknown.length > 0 ? [`${before.file} lacks ${firstOf(unknown, 6)}, so only their own times show what is new`] : []),
    ...(now.sources[RESOURCE_SLICES.name] === 'collected' && !(RESOURCE_SLICES.name in before.sources)
      ? [`${before.file} is from an earlier version of collect, which left out the devices in ResourceSlices`]
      : []),
    ...unseenOfNodes(before, now),
    ...(!now.has('health') ? [`${now.file} is from an earlier version of collect, which left out ${HEALTH}`] : []),
    ...(now.has('health') && !before.has('health')
      ? [`${before.file} is from an earlier version of collect, which left out ${HEALTH}: only their own times show what is new`]
      : []),
  ];
}
