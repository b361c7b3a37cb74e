/** What relies on what in one cluster. See docs/reference/dependencies.md. */
import type { Inventory, Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import type { Edge } from '../../model/edge.js';
import { definedEntities, entityOf } from './entities.js';
import type { Entity } from './entity.js';
import type { EntityId } from '../../model/edge.js';
import { addressEdges } from './extractors/addresses.js';
import { apiClientEdges } from './extractors/api-clients.js';
import { apiExtensionEdges } from './extractors/api-extensions.js';
import { cniEdges, podNetworkEdges } from './extractors/cni.js';
import { csiEdges } from './extractors/csi.js';
import { declaredEdges } from './extractors/declared.js';
import { hostMountEdges } from './extractors/host-mounts.js';
import { ownershipEdges } from './extractors/ownership.js';
import { placementEdges } from './extractors/placement.js';
import { podReferenceEdges } from './extractors/pod-references.js';
import { policyEdges } from './extractors/policy.js';
import { registryEdges } from './extractors/registries.js';
import { selectionEdges } from './extractors/selection.js';
import { type Gap, gapsOf } from './gaps.js';

export interface Graph {
  readonly entities: ReadonlyMap<EntityId, Entity>;
  readonly edges: readonly Edge[];
  /** The edges from each entity, and those to it. */
  readonly needs: ReadonlyMap<EntityId, readonly Edge[]>;
  readonly neededBy: ReadonlyMap<EntityId, readonly Edge[]>;
  readonly gaps: readonly Gap[];
}

const extractor = (extract: (inventory: Inventory) => Edge[]): ((inventory: Inventory) => readonly Edge[]) =>
  memoize((inventory: Inventory) => distinct(extract(inventory)));

const EXTRACTORS = {
  placement: extractor(placementEdges),
  podReferences: extractor(podReferenceEdges),
  selection: extractor(selectionEdges),
  apiExtensions: extractor(apiExtensionEdges),
  apiClients: extractor(apiClientEdges),
  addresses: extractor((inventory) => [...addressEdges(inventory), ...hostMountEdges(inventory)]),
  registries: extractor(registryEdges),
  cni: extractor(cniEdges),
  podNetwork: extractor(podNetworkEdges),
  csi: extractor(csiEdges),
  policy: extractor(policyEdges),
  ownership: extractor(ownershipEdges),
  declared: extractor(declaredEdges),
};

export type Extractor = keyof typeof EXTRACTORS;

/** The edges of one extractor, computed once for each inventory. The others do not run. */
export const edgesOf = (inventory: Inventory, name: Extractor): readonly Edge[] => EXTRACTORS[name](inventory);

/** The edges of the graph, without those from other workloads than `placed` to their nodes. Those make up most of a large graph. */
export function edgesWithPlacementOf(inventory: Inventory, placed: readonly Workload[]): Edge[] {
  const extractors = { ...EXTRACTORS, placement: (): Edge[] => placementEdges(inventory, placed) };
  return distinct(Object.values(extractors).flatMap((extract) => extract(inventory)));
}

/** The whole graph, built on first use. */
export const graphOf = memoize((inventory: Inventory): Graph => {
  const edges = distinct(Object.values(EXTRACTORS).flatMap((extract) => extract(inventory)));
  const needs = Map.groupBy(edges, ({ from }) => from);
  const neededBy = Map.groupBy(edges, ({ to }) => to);
  const entities = new Map<EntityId, Entity>();
  for (const ids of [definedEntities(inventory).keys(), needs.keys(), neededBy.keys()])
    for (const id of ids) if (!entities.has(id)) entities.set(id, entityOf(inventory, id, needs.has(id)));
  return { entities, edges, needs, neededBy, gaps: gapsOf(inventory) };
});

/** Types of edges that can be found twice: an address leads to its holder once for each use, and a claim and its volume name each other. */
const REPEATED: ReadonlySet<Edge['type']> = new Set(['address', 'storage', 'reference', 'route']);

function distinct(edges: readonly Edge[]): Edge[] {
  const seen = new Set<string>();
  return edges.filter(({ type, from, to, when, via, port, toPods }) => {
    if (!REPEATED.has(type)) return true;
    const key = `${from} ${to} ${when} ${via} ${port} ${toPods?.join()}`;
    return !seen.has(key) && seen.add(key);
  });
}
