import type { Workload } from '../../../model/inventory.js';
import type { Cluster } from './facts.js';

const selectsNamespaces = ({ scheduling }: Workload): boolean =>
  [scheduling?.podAffinity, scheduling?.podAntiAffinity].some((terms) => terms?.some(({ namespaceSelector }) => namespaceSelector));

/** Workloads with the labels of their namespaces, if any affinity term needs them. */
export function withNamespaceLabels(workloads: readonly Workload[], { fragments }: Cluster): readonly Workload[] {
  if (!workloads.some(selectsNamespaces)) return workloads;
  const known = new Map(fragments.flatMap(({ namespaceLabels = [] }) => [...namespaceLabels]));
  return workloads.map((workload) => {
    const namespaceLabels = known.get(workload.namespace ?? 'default');
    return namespaceLabels ? { namespaceLabels, ...workload } : workload;
  });
}
