import { EDGE_TYPES, type Edge } from '../../../model/edge.js';
import type { EntityId } from '../../../model/edge.js';
import { type Graph, graphOf } from '../../../kubernetes/dependencies/graph.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { relation, type Row, unknownRow } from '../relation.js';

const fields = {
  from: { type: 'string', what: 'what relies on something, such as Deployment shop/web' },
  fromKind: { type: 'string', what: 'its kind' },
  fromNamespace: { type: 'string', what: 'its namespace, or empty' },
  to: { type: 'string', what: 'what it relies on, such as Service shop/db or Address 10.0.0.11' },
  toKind: { type: 'string', what: 'its kind' },
  toNamespace: { type: 'string', what: 'its namespace, or empty' },
  toName: { type: 'string', what: 'its name, without the namespace' },
  toNodes: { type: 'list<string>', what: 'the nodes that it is on: by its pods, endpoints, address or local volume', fact: 'workloads' },
  exists: {
    type: 'bool',
    what: 'whether it exists; unknown unless the input has it or lists its whole kind',
    fact: 'a list of all objects of the kind',
  },
  type: { type: 'string', what: 'what the dependency was derived from', words: EDGE_TYPES },
  when: { type: 'string', what: 'when it is needed; request means a request to the API', words: ['start', 'run', 'stop', 'request'] },
  basis: { type: 'string', what: 'inferred if only a value or a name matched', words: ['stated', 'inferred'] },
  via: { type: 'string', what: 'the field that it rests on, such as env DB_URL' },
  port: { type: 'string', what: 'the number or name of the port, or empty' },
  optional: { type: 'bool', what: 'whether it works without it' },
  alternatives: { type: 'int', what: 'how many other things can provide the same' },
  problem: { type: 'string', what: 'why the need is not met even now, or empty' },
} as const;

export const dependency = relation({
  name: 'dependency',
  what: 'An edge of the dependency graph: one thing relies on another. One more row of unknowns if the input has no references of pods.',
  example: 'dependency.toKind == "Address" && dependency.toNodes.exists(node, node in step.nodes)',
  fields,
  rows: ({ inventory }) => rowsOf(inventory),
});

const rowsOf = memoize((inventory: Inventory): readonly Row<typeof fields>[] => {
  const graph = graphOf(inventory);
  const groups = Map.groupBy(graph.edges, groupOf);
  const nodesOf = nodeFinder(graph);
  const rows = graph.edges.map((edge): Row<typeof fields> => {
    const [from, to] = [graph.entities.get(edge.from)!, graph.entities.get(edge.to)!];
    const { type, when, basis, via, port = '', optional = false, problem = '', place } = edge;
    const values = {
      ...{ from: from.id, fromKind: from.kind, fromNamespace: from.namespace ?? '' },
      ...{ to: to.id, toKind: to.kind, toNamespace: to.namespace ?? '', toName: to.name, toNodes: nodesOf(edge), exists: to.exists },
      ...{ type, when, basis, via, port: String(port), optional, problem },
      alternatives: edge.anyOf === undefined ? 0 : groups.get(groupOf(edge))!.length - 1,
    };
    return { values, place, of: to.id };
  });
  const lacksReferences = graph.gaps.some(({ missing }) => missing === 'references');
  return lacksReferences ? [...rows, unknownRow(fields, placeOf(inventory), 'the references of pods')] : rows;
});

const groupOf = ({ from, anyOf }: Edge): string => (anyOf === undefined ? '' : `${from} ${anyOf}`);

/** Whether an edge leads to the location of an entity, rather than to another entity that it needs. */
const isLocation = ({ type, when, anyOf, port }: Edge): boolean =>
  when === 'run' && (type === 'selection' ? port === undefined : type === 'storage' || (anyOf !== undefined && type !== 'policy'));

function nodeFinder({ needs }: Graph): (edge: Edge) => string[] {
  const known = new Map<string, string[]>();
  function find(id: EntityId, pods: readonly string[] | undefined): string[] {
    if (id.startsWith('Node ')) return [id.slice('Node '.length)];
    const key = `${id} ${pods?.join()}`;
    if (known.has(key)) return known.get(key)!;
    known.set(key, []);
    const limit = pods && new Set(pods);
    const nodes = (needs.get(id) ?? []).filter(isLocation).flatMap(({ to, fromPods, toPods }) => {
      if (limit && fromPods && !fromPods.some((pod) => limit.has(pod))) return [];
      return find(to, limit && toPods ? toPods.filter((pod) => limit.has(pod)) : toPods);
    });
    known.set(key, [...new Set(nodes)].sort());
    return known.get(key)!;
  }
  return ({ to, toPods }) => find(to, toPods);
}
