/** Which pods a Service selects. A pod's own labels decide, so a Service can select one pod of a workload. */
import { append } from '../../model/collections.js';
import type { Inventory, Pod, Service, Workload } from '../../model/inventory.js';
import { memoize, memoizeRecent } from '../../model/memoize.js';
import { qualifiedName } from '../../model/resource.js';
import { findByLabels, hasLabels } from '../selector.js';
import { type LabelMap } from '../../model/cluster-object.js';

export interface Backend {
  readonly workload: Workload;
  /** Undefined if the workload's pods are not known. */
  readonly pods: readonly Pod[] | undefined;
  /** Whether the template has the labels, so that a replacement is selected without an operator's help. */
  readonly byTemplate: boolean;
}

interface Member {
  readonly namespace: string | undefined;
  readonly labels: LabelMap | undefined;
  readonly workload: Workload;
  readonly pod: Pod;
}

const membersOf = memoize((workloads: readonly Workload[]): readonly Member[] =>
  workloads.flatMap((workload) =>
    (workload.pods ?? []).map((pod) => ({ namespace: workload.namespace, labels: pod.labels ?? workload.labels, workload, pod })),
  ),
);

const membersByName = memoize(
  (workloads: readonly Workload[]): ReadonlyMap<string, Member> => new Map(membersOf(workloads).map((member) => [member.pod.name, member])),
);

const byNamespace = memoize((workloads: readonly Workload[]) => Map.groupBy(workloads, ({ namespace = 'default' }) => namespace));

/** The same list for the same arguments, so that a namespace is indexed once, and only if it is asked for. */
export const workloadsIn = ({ workloads }: Inventory, namespace = 'default'): readonly Workload[] =>
  byNamespace(workloads).get(namespace) ?? [];

const byQualifiedName = memoize((workloads: readonly Workload[]) => Map.groupBy(workloads, qualifiedName));

/** The workloads with this namespace/name. An inventory may leave out the namespace. */
export function workloadsNamed(inventory: Inventory, label: string): readonly Workload[] {
  const namespace = label.includes('/') ? label.slice(0, label.indexOf('/')) : undefined;
  return byQualifiedName(workloadsIn(inventory, namespace)).get(label) ?? [];
}

/** The workloads behind a Service, each with the pods that the selector or the listed endpoints include. */
export function backendsOf(inventory: Inventory, { namespace, selector = {}, endpoints = [] }: Service): Backend[] {
  const workloads = workloadsIn(inventory, namespace);
  const hasSelector = Object.keys(selector).length > 0;
  const listed = endpoints.flatMap(({ name }) => membersByName(workloads).get(name) ?? []);
  const selected = hasSelector ? findByLabels(membersOf(workloads), namespace, selector) : [];
  const members = Map.groupBy(new Set([...selected, ...listed]), ({ workload }) => workload);
  const templates = hasSelector ? findByLabels(workloads, namespace, selector) : [];
  return [...new Set([...templates, ...members.keys()])].map((workload) => ({
    workload,
    pods: workload.pods && (members.get(workload) ?? []).map(({ pod }) => pod),
    byTemplate: hasSelector && hasLabels(workload.labels, selector),
  }));
}

const servicesByWorkloadIn = memoize((inventory: Inventory) => {
  const services = Map.groupBy(inventory.services, ({ namespace = 'default' }) => namespace);
  function indexNamespace(namespace: string): ReadonlyMap<Workload, readonly Service[]> {
    const index = new Map<Workload, Service[]>();
    for (const service of services.get(namespace) ?? [])
      for (const { workload } of backendsOf(inventory, service)) append(index, workload, service);
    return index;
  }
  return memoizeRecent(indexNamespace, Number.POSITIVE_INFINITY);
});

/** The Services that select pods of a workload. A namespace is indexed only if it is asked for. */
export const servicesSelecting = (inventory: Inventory, workload: Workload): readonly Service[] =>
  servicesByWorkloadIn(inventory)(workload.namespace ?? 'default').get(workload) ?? [];
