import { recordOf, recordsOf, stringOf } from '../../model/values.js';
import { hasLabels, type LabelMap } from '../../kubernetes/selector.js';
import { qualifiedName } from '../../model/resource.js';
import type { ClusterState, ListedObject } from '../state.js';
import type { Comparison, Fault } from './fault.js';

/** Whether each endpoint of a Service is ready, by its pod or address. A dual-stack pod is in two slices. */
type Endpoints = ReadonlyMap<string, boolean>;

function endpointsByService({ objects }: ClusterState): ReadonlyMap<string, Endpoints> {
  const all = new Map<string, Map<string, boolean>>();
  const add = (service: string, target: unknown, address: unknown, isReady: boolean): void =>
    void all.set(service, (all.get(service) ?? new Map()).set(stringOf(recordOf(target).name ?? address), isReady));
  const slices = objects('EndpointSlice.discovery.k8s.io');
  for (const { namespace, metadata, content } of slices) {
    const service = qualifiedName({ namespace, name: stringOf(recordOf(metadata.labels)['kubernetes.io/service-name']) });
    for (const { targetRef, addresses, conditions } of recordsOf(content.endpoints)) {
      const { ready, terminating } = recordOf(conditions);
      if (terminating !== true) add(service, targetRef, String(addresses), ready !== false);
    }
  }
  const sliced = new Set(all.keys());
  for (const object of objects('Endpoints').filter((one) => !sliced.has(qualifiedName(one))))
    for (const { addresses, notReadyAddresses } of recordsOf(object.content.subsets)) {
      for (const { targetRef, ip } of recordsOf(addresses)) add(qualifiedName(object), targetRef, ip, true);
      for (const { targetRef, ip } of recordsOf(notReadyAddresses)) add(qualifiedName(object), targetRef, ip, false);
    }
  return all;
}

const countReady = (endpoints: Endpoints | undefined): number => [...(endpoints?.values() ?? [])].filter(Boolean).length;

/** Services with fewer ready endpoints than they had and should still have. */
export function endpointFaults(comparison: Comparison): Fault[] {
  const { before, now } = comparison;
  const [earlier, current] = [endpointsByService(before), endpointsByService(now)];
  return now.objects('Service').flatMap((service): Fault[] => {
    const name = qualifiedName(service);
    const [had, has] = [countReady(earlier.get(name)), countReady(current.get(name))];
    const wanted = has < had ? Math.min(had, expectedEndpoints(service, current.get(name)?.size ?? 0, comparison)) : 0;
    if (has >= wanted) return [];
    const message = `Service ${name} has ${has} of ${wanted} endpoints ready`;
    return [{ check: 'endpoints', object: `Service ${name}`, message, place: service.place, isNew: true }];
  });
}

/** The endpoints of `default/kubernetes` are the API servers. A provider changes their number, so only a cluster's own are counted. */
function expectedEndpoints({ name, namespace, spec }: ListedObject, listed: number, { before, now }: Comparison): number {
  const { nodes, pods } = now;
  if (name === 'kubernetes' && namespace === 'default' && [...nodes.values()].some(({ isServer }) => isServer))
    return Number.POSITIVE_INFINITY;
  const selector = recordOf(spec.selector) as LabelMap;
  if (Object.keys(selector).length === 0) return Math.max(1, listed);
  const isSelected = (pod: ClusterState['pods'][number]): boolean =>
    pod.namespace === namespace && hasLabels(pod.labels, selector) && !nodes.get(pod.node ?? '')?.isLeaving;
  // A Service that follows a leader by its label selects nothing while the former leader still runs and no pod has taken over.
  const earlier = new Set(before.pods.filter(isSelected).map(qualifiedName));
  return (
    pods.filter(isSelected).length || Number(pods.some((pod) => earlier.has(qualifiedName(pod)) && !nodes.get(pod.node ?? '')?.isLeaving))
  );
}
