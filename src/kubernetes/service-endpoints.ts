import { findByLabels, hasLabels } from './selector.js';
import type { ClusterEdit } from '../model/cluster-edit.js';
import type { Inventory, Pod, Service, Workload } from '../model/inventory.js';
import { qualifiedName } from '../model/resource.js';
import { isEqual } from '../model/values.js';

/** A Service's listed endpoints, or else the pods that its selector matches; undefined if the input has neither. */
export function podsBehind(service: Service, workloads: readonly Workload[]): readonly Pod[] | undefined {
  if (service.endpoints) return service.endpoints;
  const picked = workloadsBehind(service, workloads);
  if (picked.length === 0 || picked.some(({ pods }) => pods === undefined)) return undefined;
  return picked.flatMap(({ pods }) => pods!).filter(({ labels }) => !labels || hasLabels(labels, service.selector));
}

/** The workloads that a Service's selector picks. */
export function workloadsBehind({ namespace, selector }: Service, workloads: readonly Workload[]): readonly Workload[] {
  if (Object.keys(selector ?? {}).length === 0) return [];
  return findByLabels(workloads, namespace, selector);
}

/** The Services to which an edit gives another selector, by name. A Service that loses its selector keeps its endpoints. */
export function editedSelectors({ services }: Inventory, edit: ClusterEdit): Map<string, Service> {
  const edited = [...edit.services].flatMap(([name, service]) => {
    const old = services.find((one) => qualifiedName(one) === name);
    const hasSelector = service && Object.keys(service.selector ?? {}).length > 0;
    return old && hasSelector && !isEqual(old.selector, service.selector) ? [[name, service] as const] : [];
  });
  return new Map(edited);
}
