import { findByLabels } from '../../../kubernetes/selector.js';
import { known } from '../draft.js';
import { type Cluster, listed } from './facts.js';
import { TERMINAL_PHASES, type Pod, type Service, type Workload } from '../../../model/inventory.js';

/**
 * Gives a Service the pods that it selects, if no endpoints are listed and no pod template has those labels. Operators set such labels at
 * run time, for example on a database primary.
 */
export function withSelectedPods(services: readonly Service[], workloads: readonly Workload[], cluster: Cluster): readonly Service[] {
  const silent = services.filter(({ endpoints, selector }) => endpoints === undefined && Object.keys(selector ?? {}).length > 0);
  const pods = silent.length === 0 ? [] : listed(cluster, 'pods').filter(({ phase }) => !TERMINAL_PHASES.has(phase ?? ''));
  if (pods.length === 0) return services;
  const found = new Map(
    silent.map((service) => {
      const { selector, namespace } = service;
      const own = findByLabels(workloads, namespace, selector).length > 0 ? [] : findByLabels(pods, namespace, selector);
      return [service, own.length === 0 ? service : { ...service, endpoints: own.map(endpointOf) }];
    }),
  );
  return services.map((service) => found.get(service) ?? service);
}

const endpointOf = ({ name, node, ip, ready, at }: Pod): Pod => known<Pod>({ name, node, ip, ready, at });
