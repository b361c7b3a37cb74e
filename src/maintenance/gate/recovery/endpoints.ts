import type { ClusterState } from '../state.js';
import { hasLabels } from '../../../kubernetes/selector.js';
import { type LabelMap } from '../../../model/cluster-object.js';
import { memoize } from '../../../model/memoize.js';
import { hasContent, recordOf, recordsOf, stringOf, valuesAt } from '../../../model/values.js';
import type { PodState } from '../pod-state.js';
import { idOf, type ListedObject } from '../state.js';
import { type Comparison, type Difference, differenceOf } from './difference.js';
import { excusedPods } from './pod-groups.js';
import { API_SERVICE } from '../../../kubernetes/api-service.js';

/** Whether each endpoint of a Service is ready, by its pod or address. A dual-stack pod is in two slices. */
type Endpoints = ReadonlyMap<string, boolean>;

/** By the id of the Service. */
export const endpointsByService = memoize(({ objects }: ClusterState): ReadonlyMap<string, Endpoints> => {
  const all = new Map<string, Map<string, boolean>>();
  const add = (service: string, target: unknown, address: unknown, isReady: boolean): void =>
    void all.set(service, (all.get(service) ?? new Map()).set(stringOf(recordOf(target).name ?? address), isReady));
  const slices = objects('EndpointSlice.discovery.k8s.io');
  for (const { namespace, metadata, content } of slices) {
    const service = idOf('Service', namespace, recordOf(metadata.labels)['kubernetes.io/service-name']);
    for (const { targetRef, addresses, conditions } of recordsOf(content.endpoints)) {
      const { ready, terminating } = recordOf(conditions);
      if (terminating !== true) add(service, targetRef, String(addresses), ready !== false);
    }
  }
  const sliced = new Set(all.keys());
  for (const { namespace, name, content } of objects('Endpoints')) {
    const service = idOf('Service', namespace, name);
    for (const { addresses, notReadyAddresses } of sliced.has(service) ? [] : recordsOf(content.subsets)) {
      for (const { targetRef, ip } of recordsOf(addresses)) add(service, targetRef, ip, true);
      for (const { targetRef, ip } of recordsOf(notReadyAddresses)) add(service, targetRef, ip, false);
    }
  }
  return all;
});

export const countReady = (endpoints: Endpoints | undefined): number => [...(endpoints?.values() ?? [])].filter(Boolean).length;

/** Services with fewer ready endpoints than they had and should still have. */
export function endpointDifferences(comparison: Comparison): Difference[] {
  const { before, now } = comparison;
  return now.objects('Service').flatMap((service): Difference[] => {
    const current = endpointsByService(now).get(service.id);
    const [had, has] = [countReady(endpointsByService(before).get(service.id)), countReady(current)];
    if (has >= had) return [];
    const pods = selectedPods(service, now).filter(({ id }) => !excusedPods(comparison).has(id));
    const wanted = Math.min(had, expectedEndpoints(service, pods.length, current?.size ?? 0, comparison));
    if (has >= wanted) return [];
    const missing = pods.filter(({ name }) => !current?.get(name)).sort((a, b) => a.created - b.created || 0);
    const aspect = missing[0] ? `${missing[0].name} ${missing[0].created}` : '';
    const node = missing.every((pod) => pod.node === missing[0]!.node) ? missing[0]?.node : undefined;
    return [
      {
        ...differenceOf('endpoints', service, aspect, `has ${has} of ${wanted} endpoints ready`, 'blocks'),
        node,
        ...(service.id === API_SERVICE && { isShared: true }),
      },
    ];
  });
}

/** `Service namespace/name port` for each port that some endpoint serves. */
const servedPorts = memoize(({ objects }: ClusterState): ReadonlySet<string> => {
  const portsOf = (namespace: unknown, service: unknown, ports: unknown): string[] =>
    recordsOf(ports).map(({ name }) => `${idOf('Service', namespace, service)} ${stringOf(name)}`);
  return new Set([
    ...objects('EndpointSlice.discovery.k8s.io').flatMap(({ namespace, metadata, content }) =>
      portsOf(namespace, recordOf(metadata.labels)['kubernetes.io/service-name'], content.ports),
    ),
    ...objects('Endpoints').flatMap(({ namespace, name, content }) => portsOf(namespace, name, valuesAt(content, 'subsets.ports'))),
  ]);
});

/** A pod that lacks the named target port of a Service is still a ready endpoint, but not for that port. */
export const portDifferences = ({ before, now }: Comparison): Difference[] =>
  now.objects('Service').flatMap((service) =>
    recordsOf(service.spec.ports).flatMap(({ name, port }) => {
      const key = `${service.id} ${stringOf(name)}`;
      const isLost = servedPorts(before).has(key) && !servedPorts(now).has(key) && countReady(endpointsByService(now).get(service.id)) > 0;
      return isLost ? differenceOf('endpoints', service, key, `has no endpoint for its port ${String(port)}`, 'blocks') : [];
    }),
  );

const podsByNamespace = memoize(({ pods }: ClusterState) => Map.groupBy(pods, ({ namespace }) => namespace));

export function selectedPods({ namespace = 'default', spec }: ListedObject, state: ClusterState): PodState[] {
  const selector = recordOf(spec.selector) as LabelMap;
  const pods = Object.keys(selector).length === 0 ? [] : (podsByNamespace(state).get(namespace) ?? []);
  return pods.filter(({ labels, node }) => hasLabels(labels, selector) && !state.nodes.get(node ?? '')?.isLeaving);
}

/** The endpoints of `default/kubernetes` are the API servers. A provider changes their number, so only a cluster's own are counted. */
function expectedEndpoints(service: ListedObject, selected: number, listed: number, { before, now }: Comparison): number {
  if (service.id === API_SERVICE && [...now.nodes.values()].some(({ isServer }) => isServer)) return Number.POSITIVE_INFINITY;
  if (!hasContent(service.spec.selector)) return Math.max(1, listed);
  if (selected > 0) return selected;
  // Its former pods still run: the selector has changed, or it follows a leader by a label that no pod has taken over.
  const owners = new Set(selectedPods(before.find(service) ?? service, before).map(({ owner }) => owner.id));
  return Number(now.pods.some(({ owner, node }) => owners.has(owner.id) && !now.nodes.get(node ?? '')?.isLeaving));
}
