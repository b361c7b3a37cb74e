/** The nodes that pods run on, and the node labels that they require. */
import { placeBelow } from '../../../model/cluster-object.js';
import { type Inventory, isDns, labelOf, type Pod, type Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import type { Edge } from '../../../model/edge.js';
import { DNS, nameOfEntity, nodeId, workloadId } from '../entity.js';
import { type EntityId } from '../../../model/edge.js';
import { objectsOfKind, workloadsById } from '../objects.js';

const STATED = { type: 'placement', basis: 'stated' } as const;

/** Only the workloads in `placed` get edges to the nodes of their pods. */
export function placementEdges(inventory: Inventory, placed: readonly Workload[] = inventory.workloads): Edge[] {
  const staticPods = objectsOfKind(inventory, 'Pod').flatMap((pod): Edge[] =>
    pod.node === undefined || workloadsById(inventory).has(pod.id)
      ? []
      : [{ from: pod.id, to: nodeId(pod.node), ...STATED, when: 'run', via: 'static Pod', place: placeBelow(pod, '/spec/nodeName') }],
  );
  const required = inventory.workloads.flatMap(requiredLabelEdges);
  const ofVolumes = objectsOfKind(inventory, 'PersistentVolume').flatMap(({ references }) => references.map(({ target }) => target));
  const labels = new Set([...required.map(({ to }) => to), ...ofVolumes].filter((id) => id.startsWith('NodeLabel ')));
  return [
    ...placed.flatMap((workload) => nodeEdges(workloadId(workload), workload.pods)),
    ...staticPods,
    ...dnsEdges(inventory),
    ...required,
    ...labelEdges(inventory, labels),
  ];
}

function nodeEdges(from: EntityId, pods: readonly Pod[] = []): Edge[] {
  const edges: Edge[] = [];
  for (const [node, own] of Map.groupBy(pods, (pod) => pod.node)) {
    if (node === undefined) continue;
    const [place, fromPods] = [placeOf(own[0]!, 'node'), own.map(({ name }) => name)];
    edges.push({
      from,
      to: nodeId(node),
      type: 'placement',
      basis: 'stated',
      when: 'run',
      via: 'runs on it',
      place,
      anyOf: 'pods',
      fromPods,
    });
  }
  return edges;
}

function dnsEdges({ dns, workloads }: Inventory): Edge[] {
  if (!dns) return [];
  const servers = workloads.filter((workload) => isDns(workload, dns));
  if (servers.length === 0) return nodeEdges(DNS, dns.pods);
  return servers.map((one) => ({
    from: DNS,
    to: workloadId(one),
    ...STATED,
    when: 'run',
    via: 'DNS server',
    place: placeOf(one),
    anyOf: 'pods',
    ...(one.pods && { toPods: one.pods.map(({ name }) => name) }),
  }));
}

/** The terms of a node affinity are alternatives, so only a key that all of them require is needed. */
function requiredLabelEdges(workload: Workload): Edge[] {
  const edge = (label: string, field: 'nodeSelector' | 'nodeAffinity'): Edge => ({
    from: workloadId(workload),
    to: `NodeLabel ${label}`,
    ...STATED,
    when: 'start',
    via: field,
    place: placeOf(workload, field),
  });
  const affinity = (workload.requiredLabels ?? []).flatMap((key) => {
    const requirements = workload.nodeAffinity?.flat().filter((one) => one.key === key) ?? [];
    const hasValues = requirements.length > 0 && requirements.every(({ operator }) => operator === 'In');
    const labels = hasValues ? requirements.flatMap(({ values = [] }) => values.map((value) => `${key}=${value}`)) : [key];
    return [...new Set(labels)].map((label) => ({ ...edge(label, 'nodeAffinity'), anyOf: key }));
  });
  return [...Object.entries(workload.nodeSelector ?? {}).map(([key, value]) => edge(`${key}=${value}`, 'nodeSelector')), ...affinity];
}

function labelEdges({ nodes }: Inventory, labels: ReadonlySet<EntityId>): Edge[] {
  const keys = new Set([...labels].map((id) => nameOfEntity(id).name.split('=')[0]!));
  return nodes.flatMap((node) =>
    [...keys].flatMap((key) => {
      const value = labelOf(node, key);
      const held = value === undefined ? [] : [`NodeLabel ${key}`, `NodeLabel ${key}=${value}`].filter((id) => labels.has(id));
      const place = placeOf(node, 'labels');
      return held.map(
        (from): Edge => ({ from, to: nodeId(node.name), ...STATED, when: 'run', via: 'has the label', place, anyOf: 'nodes' }),
      );
    }),
  );
}
