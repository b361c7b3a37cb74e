/** The requests that make up a snapshot. */
import { type CollectedRevision, revisionIn, withEarlierTemplates } from '../../gitops/edits/earlier-revisions.js';
import { fromAddons } from '../../kubernetes/addons/installations.js';
import { configMapsFor } from '../../input/read/kubectl/allow-lists/config-maps.js';
import { customResourcesOf, DEFINITIONS } from '../../input/collect/health.js';
import { type Json, recordOf, textAt } from '../../model/values.js';
import { withReferences } from '../../input/collect/references.js';
import type { Resource } from '../../input/collect/resources.js';
import type { Snapshot, Source } from '../../input/collect/snapshot.js';
import type { Progress } from '../../model/progress.js';
import { CommandError } from '../../model/command-error.js';
import { getKubelets, getPathPrefix, getRequestedApis } from './endpoints.js';
import { type Kubectl, mapConcurrently } from './kubectl.js';
import {
  getConfigMap,
  getServerVersion,
  type Keep,
  keepAsText,
  listHelmReleases,
  listNames,
  listResource,
  listTogether,
  listServedGroups,
  notServed,
} from './objects.js';

/** Which of the optional requests to make. */
export interface CollectionScope {
  /** Selects the nodes whose kubelets are asked for their configuration. */
  readonly kubelets: (node: string) => boolean;
  readonly secretNames: boolean;
  readonly metrics: boolean;
  readonly helmReleases?: boolean | undefined;
  /** Whether a ConfigMap is known not to exist, by the name of its source. */
  readonly isAbsent?: (source: string) => boolean;
}

/** What a snapshot holds besides its lists. */
export type Details = Omit<Snapshot, 'collectedAt' | 'serverVersion'>;

export const formatTime = (time: number): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z');

/** The APIServices go first, because asking kubectl for a type that is not served makes it repeat its discovery. */
async function listResources(kubectl: Kubectl, resources: readonly Resource[], progress: Progress): Promise<Source[]> {
  const services = resources.find(({ kind }) => kind === 'APIService');
  const { source, isAbsent } = services ? await listServedGroups(kubectl, services) : { source: undefined, isAbsent: () => false };
  const revisions: CollectedRevision[] = [];
  const keep: Keep = (object, resource) => {
    const revision = revisionIn(object, resource);
    if (revision) revisions.push(revision);
    return keepAsText(object, resource);
  };
  const sources = await mapConcurrently(resources, async (resource) => {
    progress.stage(`collecting ${resource.name} (${resources.indexOf(resource) + 1}/${resources.length})`);
    if (source && resource === services) return source;
    return isAbsent(resource) ? notServed(resource) : listResource(kubectl, resource, keep);
  });
  return withEarlierTemplates(sources, revisions);
}

/** The ConfigMaps that configure the collected StatefulSets of add-ons. */
function addonConfigMaps(lists: readonly Source[]): { readonly namespace: string; readonly name: string }[] {
  const statefulSets = lists.find(({ name }) => name === 'statefulsets.apps')?.items ?? [];
  return statefulSets.flatMap(({ name, json }) => {
    const object = recordOf(JSON.parse(json));
    const namespace = textAt(object, 'metadata.namespace') ?? 'default';
    return fromAddons(({ configMap }) => configMap?.nameFor(name, object)).map((found) => ({ namespace, name: found }));
  });
}

export async function collectDetails(
  kubectl: Kubectl,
  serverVersion: string,
  lists: readonly Source[],
  scope: CollectionScope,
  progress: Progress,
): Promise<Details> {
  progress.stage('collecting ConfigMaps and metrics');
  const wanted = configMapsFor(serverVersion).filter(({ namespace, name }) => !scope.isAbsent?.(`configmaps/${namespace}/${name}`));
  const configMaps = await mapConcurrently([...wanted, ...addonConfigMaps(lists)], ({ namespace, name }) =>
    getConfigMap(kubectl, namespace, name),
  );
  const configMapNames = await listNames(kubectl, 'ConfigMap');
  const secretNames = scope.secretNames ? await listNames(kubectl, 'Secret') : undefined;
  const helm = scope.helmReleases ? await listHelmReleases(kubectl) : undefined;
  const nodes = lists
    .find(({ name }) => name === 'nodes')!
    .items.map(({ name }) => name)
    .filter(scope.kubelets);
  const prefix = scope.metrics || nodes.length > 0 ? await getPathPrefix(kubectl) : '';
  const metrics = scope.metrics ? await getRequestedApis(kubectl, prefix, serverVersion) : { status: 'skipped' as const, apis: undefined };
  const kubelets = await getKubelets(kubectl, prefix, nodes, progress);
  const endpoints = [
    { name: 'metrics', status: metrics.status, items: [] },
    { name: 'kubelets', status: kubelets.status, items: [] },
  ];
  return {
    sources: [...configMaps, configMapNames, ...(secretNames ? [secretNames] : []), ...(helm ? [helm] : []), ...endpoints],
    helmReleases: helm?.releases,
    requestedApis: metrics.apis,
    kubelets: kubelets.groups,
    names: { ConfigMap: configMapNames.names, ...(secretNames && { Secret: secretNames.names }) },
  };
}

/** Throws a CommandError if the cluster cannot be read. */
export async function collectSnapshot(
  kubectl: Kubectl,
  resources: readonly Resource[],
  scope: CollectionScope,
  progress: Progress,
): Promise<Snapshot> {
  const collectedAt = formatTime(Date.now());
  const serverVersion = await getServerVersion(kubectl);
  const lists = await listResources(kubectl, resources, progress);
  if (lists.every(({ status }) => status === 'forbidden' || status === 'not-served'))
    throw new CommandError(
      'this user is forbidden to list any resource',
      'grant the role in docs/reference/snapshots.md; nothing was written',
    );
  const definitions = lists.find(({ name }) => name === DEFINITIONS)?.items.map(({ json }) => JSON.parse(json) as Json) ?? [];
  progress.stage('collecting the status of custom resources');
  const nodeNames = new Set(lists.find(({ name }) => name === 'nodes')?.items.map(({ name }) => name));
  const custom = await listTogether(
    kubectl,
    customResourcesOf(definitions, resources).map((resource) => ({ ...resource, nodeNames })),
  );
  const details = await collectDetails(kubectl, serverVersion, lists, scope, progress);
  return { ...details, collectedAt, serverVersion, sources: withReferences([...lists, ...details.sources, ...custom]) };
}
