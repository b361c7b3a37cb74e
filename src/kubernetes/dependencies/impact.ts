/** What relies on an entity, directly and through others. It is a static view: nothing is rescheduled, and no time passes. */
import type { Inventory } from '../../model/inventory.js';
import type { Edge } from '../../model/edge.js';
import type { Mutable } from '../../model/values.js';
import type { EntityId } from '../../model/edge.js';
import { type Graph, graphOf } from './graph.js';
import { nodesOfGroup } from './node-groups.js';
import { workloadsById } from './objects.js';

/** The part of an entity that is affected: all of it, or some pods. No pods means that only one of its alternatives is. */
export type Extent = 'all' | ReadonlySet<string>;

export interface ImpactTree {
  readonly id: EntityId;
  /** Its edges to the parent. */
  readonly edges: readonly Edge[];
  /** Set if only some of its pods, or some of its alternatives, are affected. */
  readonly share?: { readonly affected: number; readonly of: number; readonly unit: string };
  /** Its dependents are listed at another place in the tree. */
  readonly repeated?: true;
  readonly dependents: readonly ImpactTree[];
}

type Extents = ReadonlyMap<EntityId, Extent>;

/** A Service's edges to named ports only refine its edges to the pods. */
const isNamedPort = ({ type, port }: Edge): boolean => type === 'selection' && port !== undefined;

/** Whether what runs now is affected at once. */
const passesOn = ({ when, optional, problem }: Edge): boolean => (when === 'run' || when === 'request') && !optional && !problem;

const touches = (edge: Edge, extent: Extent | undefined): boolean => extent === 'all' || !!edge.toPods?.some((pod) => extent?.has(pod));
const breaks = (edge: Edge, extent: Extent | undefined): boolean => extent === 'all' || !!edge.toPods?.every((pod) => extent?.has(pod));
const alternativesOf = ({ needs }: Graph, edge: Edge): readonly Edge[] =>
  edge.anyOf === undefined ? [edge] : needs.get(edge.from)!.filter(({ anyOf }) => anyOf === edge.anyOf);

/** Owned objects go with a root, and with what it owns, but not with an owner that is merely affected. */
function followedEdges(graph: Graph, roots: readonly EntityId[]): (id: EntityId, extent: Extent | undefined) => Edge[] {
  const removed = new Set(roots);
  for (const id of removed) for (const { type, from } of graph.neededBy.get(id) ?? []) if (type === 'owner') removed.add(from);
  return (id, extent) =>
    (graph.neededBy.get(id) ?? []).filter(
      (edge) => touches(edge, extent) && (edge.type !== 'owner' || removed.has(id)) && !isNamedPort(edge),
    );
}

/** Everything that is affected while the roots are gone. Dependents that need them only to start or stop are not. */
export function affectedBy(inventory: Inventory, roots: readonly EntityId[]): Extents {
  const graph = graphOf(inventory);
  const edgesTo = followedEdges(graph, roots);
  const extents = new Map<EntityId, Extent>(roots.map((id) => [id, 'all']));
  function extentAfter(edge: Edge, before: ReadonlySet<string> | undefined): Extent {
    const isLost = (one: Edge): boolean => breaks(one, extents.get(one.to));
    if (!edge.fromPods && alternativesOf(graph, edge).every(isLost)) return 'all';
    const target = extents.get(edge.to);
    const ofTarget = edge.type === 'selection' || edge.type === 'placement' ? edge.toPods : undefined;
    const pods = new Set([...(before ?? []), ...(edge.fromPods ?? ofTarget?.filter((pod) => target === 'all' || target?.has(pod)) ?? [])]);
    return edge.fromPods &&
      workloadsById(inventory)
        .get(edge.from)
        ?.pods?.every(({ name }) => pods.has(name))
      ? 'all'
      : pods;
  }
  const queue = [...roots];
  for (const id of queue)
    for (const edge of edgesTo(id, extents.get(id))) {
      const before = extents.get(edge.from);
      if (before === 'all' || !passesOn(edge)) continue;
      const after = extentAfter(edge, before);
      if (after !== 'all' && after.size === before?.size) continue;
      extents.set(edge.from, after);
      queue.push(edge.from);
    }
  return extents;
}

function shareOf(inventory: Inventory, edges: readonly Edge[], extents: Extents): ImpactTree['share'] {
  const edge = edges.find(({ fromPods, anyOf }) => fromPods ?? anyOf);
  if (!edge) return undefined;
  const share = (affected: number, of: number, unit: string): ImpactTree['share'] => (affected < of ? { affected, of, unit } : undefined);
  if (edge.fromPods) {
    const pods = new Set(edges.flatMap(({ fromPods = [] }) => fromPods));
    return share(pods.size, workloadsById(inventory).get(edge.from)?.pods?.length ?? 0, 'pods');
  }
  const alternatives = alternativesOf(graphOf(inventory), edge);
  if (!alternatives.every(({ toPods }) => toPods))
    return share(alternatives.filter(({ to }) => extents.get(to) === 'all').length, alternatives.length, 'alternatives');
  const pods = alternatives.flatMap((one) => one.toPods!.map((pod) => touches({ ...one, toPods: [pod] }, extents.get(one.to))));
  return share(pods.filter(Boolean).length, pods.length, 'pods');
}

type Branch = Mutable<ImpactTree>;

/** The dependents of each entity are listed once, where it is nearest to the root. */
export function impactOf(inventory: Inventory, root: EntityId): ImpactTree {
  // What runs on the nodes of a zone or a pool is listed directly below it.
  const roots = [root, ...nodesOfGroup(inventory, root)];
  const extents = affectedBy(inventory, roots);
  const edgesToOne = followedEdges(graphOf(inventory), roots);
  const edgesTo = (id: EntityId, extent: Extent | undefined): Edge[] =>
    id === root ? roots.flatMap((one) => edgesToOne(one, extent)).filter(({ from }) => from !== root) : edgesToOne(id, extent);
  const tree: Branch = { id: root, edges: [], dependents: [] };
  const expanded = new Set([root]);
  const queue = [tree];
  for (const parent of queue) {
    const groups = [...Map.groupBy(edgesTo(parent.id, extents.get(parent.id)), ({ from }) => from)].sort(([a], [b]) => (a < b ? -1 : 1));
    parent.dependents = groups.map(([id, edges]) => {
      const share = shareOf(inventory, edges, extents);
      const branch: Branch = { id, edges, ...(share && { share }), dependents: [] };
      // An entity that fails completely through another dependency is expanded under that one.
      const isCause = edges.some(passesOn) && !(share && extents.get(id) === 'all' && hasWholeCause(id));
      if (!isCause || edgesTo(id, extents.get(id)).length === 0) return branch;
      if (expanded.has(id)) return { ...branch, repeated: true };
      expanded.add(id);
      queue.push(branch);
      return branch;
    });
  }
  return tree;

  function hasWholeCause(id: EntityId): boolean {
    const needs = graphOf(inventory).needs.get(id) ?? [];
    return needs.some(
      (edge) => passesOn(edge) && !edge.anyOf && !edge.fromPods && edge.type !== 'owner' && breaks(edge, extents.get(edge.to)),
    );
  }
}
