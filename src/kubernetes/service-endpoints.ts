import { findByLabels, hasLabels } from './selector.js';
import type { Pod, Service, Workload } from '../model/inventory.js';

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
