/** The effect of objects that leave the repository. */
import type { Finding } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import type { Place } from '../../model/place.js';
import { textAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import type { ClusterChange } from '../clusters.js';
import { isReplaced } from '../generated-names.js';
import { isDumped } from '../repository.js';
import { deletionsOf } from './deletions.js';
import { LISTED, type Outcome } from './outcome.js';
import { shortName, sidesOf } from './sides.js';
import { type AffectedData, affectedData } from './volumes.js';
import { isGoneAfterSync } from '../hooks.js';

/** What a reviewer most needs to see among the objects that are deleted together. */
const NOTABLE = ['Namespace', 'CustomResourceDefinition', 'PersistentVolumeClaim', 'StatefulSet', 'Release', 'Deployment', 'DaemonSet'];

export const rankOf = (id: string): number => NOTABLE.indexOf(id.split(' ')[0]!) + 1 || NOTABLE.length + 1;

/** Each deleted object with what it takes along. One that is deleted with its deployer is listed under it. */
export function deletionOutcomes(cluster: ClusterChange): Outcome[] {
  const { providers } = sidesOf(cluster).before;
  const rootOf = (key: string): string => {
    const deployer = cluster.removals.get(key)?.withDeployer;
    return deployer?.object && cluster.base.has(deployer.id) && !cluster.head.has(deployer.id) ? deployer.id : key;
  };
  const isPruned = (key: string): boolean => !cluster.head.has(key) && !isReplaced(cluster, key);
  const pruned = cluster.changed.filter(isPruned).map((key) => ({ id: key, root: rootOf(key) }));
  const cascaded = [...deletionsOf(cluster).gone].flatMap(([id, { cause }]) =>
    providers.get(id)?.key === cause && shortName(id).split(' ')[0] === shortName(cause).split(' ')[0]
      ? []
      : [{ id, root: cluster.head.has(cause) ? id : rootOf(cause) }],
  );
  const reinstalled = ({ root }: { readonly root: string }): boolean => root.startsWith('Release ');
  return [...Map.groupBy([...pruned, ...cascaded.filter((one) => !reinstalled(one))], ({ root }) => root)].map(([root, group]) => {
    const ids = group.map(({ id }) => id).toSorted((a, b) => rankOf(a) - rankOf(b));
    const cascades = ids.filter((id) => id !== root).map(shortName);
    const data = affectedData(ids, cluster);
    const unknown = data && data.outcome !== 'kept' ? [] : ids.filter((id) => isOpaque(id, cluster));
    const outcome = unknown.length === 0 ? data?.outcome : 'at-risk';
    const file = (cluster.base.get(root) ?? providers.get(root)?.object)?.place.file;
    return {
      effect: {
        action: 'delete',
        object: shortName(root),
        details: [
          ...(ids.some((id) => id.startsWith('Release ')) ? ['uninstalls the release'] : []),
          ...(data ? [describeData(data)] : []),
          ...describeOpaque(unknown),
        ],
        ...(cascades.length > 0 && { cascades }),
        ...(outcome && { data: outcome }),
      },
      findings: file === undefined ? [] : [...dataFindings(root, data, { file, pointer: '' }), ...definitionFindings(root, cluster)],
    };
  });
}

/** The edit of a version or a value does not show that a definition leaves the release, and its objects may be known only to the cluster. */
function definitionFindings(key: string, { base, deployers }: ClusterChange): Finding[] {
  const definition = key.startsWith('CustomResourceDefinition ') ? base.get(key) : undefined;
  const deployer = definition && deployers.head.get(definition.delivery.deployer.id);
  if (!deployer?.charts.length) return [];
  const kind = textAt(definition!.value, 'spec.names.kind');
  const text = `${key} is no longer among the templates of ${shortName(deployer.id)}, so the upgrade deletes the definition and every ${kind}`;
  return [
    problem('manifest/data-deleted', deployer.place, identified(text, 'manifest/deleted-definition', key), 'deletes data', 'warning'),
  ];
}

/** Whether deleting it deletes objects that neither the manifests nor a snapshot show. */
export function isOpaque(key: string, { deployers, snapshot }: ClusterChange): boolean {
  const deployer = deployers.base.get(key);
  return deployer ? deployer.cascades && deployer.rendering !== 'complete' : !isDumped(snapshot) && key.startsWith('Namespace ');
}

export const describeOpaque = (keys: readonly string[]): string[] =>
  keys.length === 0 ? [] : [`the contents of ${firstOf(keys.map(shortName), LISTED)} are unknown and may include volumes`];

export function describeData({ outcome, holders }: AffectedData): string {
  const data = `the data of ${firstOf(holders, LISTED)}`;
  if (outcome === 'kept') return `${data} is kept`;
  return `${data} is deleted${outcome === 'deleted' ? '' : ' unless its reclaim policy is Retain'}`;
}

export function dataFindings(cause: string, data: AffectedData | undefined, place: Place): Finding[] {
  if (!data || data.outcome === 'kept') return [];
  const text = `${shortName(cause)} is deleted: ${describeData(data)}`;
  const severity = data.outcome === 'deleted' ? 'error' : 'warning';
  return [problem('manifest/data-deleted', place, identified(text, 'deleted-data', cause), 'deletes data', severity)];
}

const WHY_KEPT = {
  pending: 'no longer declared; it stays until it is pruned by hand',
  kept: 'no longer declared; it stays, because it is not pruned',
} as const;

export const leftBehind = (cluster: ClusterChange): Outcome[] =>
  [...cluster.removals].flatMap(([key, { outcome }]): Outcome[] => {
    if ((outcome !== 'pending' && outcome !== 'kept') || isReplaced(cluster, key)) return [];
    const why = isGoneAfterSync(cluster.base.get(key)!) ? 'a hook that no longer runs' : WHY_KEPT[outcome];
    return [{ effect: { action: 'skip', object: shortName(key), details: [why] }, findings: [] }];
  });
