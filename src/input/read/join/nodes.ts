import { append } from '../../../model/collections.js';
import { type Node, namesOfNode } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { mergeSources, type InputSource } from '../merge.js';
import type { Cluster } from './facts.js';
import { evidence, some } from '../../../model/remarks.js';

/** How many source locations are kept for an inference about many nodes. */
const MAX_PLACES = 4;

/**
 * The nodes of a cluster, one entry per name. Dumped nodes that are named like the members of a written group (`worker-1` to `worker-60`)
 * replace it and inherit its facts. Differing counts, and written nodes that no dump has, are reported, and the written ones stay.
 */
export function joinNodes(cluster: Cluster): Node[] {
  const sources = new Map<string, InputSource<Node>[]>();
  const groups: Node[] = [];
  const dumped = new Set<string>();
  for (const { authority, nodes } of cluster.fragments) {
    for (const node of nodes ?? []) {
      if (node.count !== undefined) groups.push(node);
      else append(sources, node.name, { value: node, written: authority === 'written' });
      if (authority === 'dumped') dumped.add(node.name);
    }
  }
  const kept = new Map<string, Node>();
  for (const group of groups) {
    if (resolveGroup(group, sources, dumped, cluster)) continue;
    const versions = [kept.get(group.name) ?? [], group].flat().map((value) => ({ value, written: true }));
    kept.set(group.name, mergeSources({ kind: 'node', name: group.name }, versions, cluster.remarks));
  }
  if (dumped.size > 0) reportUndumped(sources, kept, dumped, cluster);
  const nodes = [...sources].map(([name, all]) => mergeSources({ kind: 'node', name }, all, cluster.remarks));
  const down = nodes.filter(({ ready }) => ready === false);
  if (down.length > 0)
    cluster.beliefs.push({
      text: `${some(down.map(({ name }) => name))} ${down.length === 1 ? 'is' : 'are'} not Ready before the plan begins`,
      places: down.slice(0, MAX_PLACES).map((node) => placeOf(node, 'ready')),
    });
  return [...nodes, ...kept.values()];
}

/** Splits a group into single nodes if a dump has nodes that are named like its members. Returns whether it did. */
function resolveGroup(group: Node, sources: Map<string, InputSource<Node>[]>, dumped: ReadonlySet<string>, { remarks }: Cluster): boolean {
  const prefix = `${group.name}-`;
  const members = [...dumped].filter((name) => name.startsWith(prefix) && /^[1-9]\d*$/.test(name.slice(prefix.length)));
  const count = group.count!;
  if (members.length === 0) return false;
  const { count: _, ...template } = group;
  for (let number = 1; number <= count; number++)
    append(sources, `${prefix}${number}`, { value: { ...template, name: `${prefix}${number}` }, written: true });
  if (members.length === count && members.every((name) => Number(name.slice(prefix.length)) <= count)) return true;
  const hasUndumpedNodes = namesOfNode(group).some((name) => !dumped.has(name));
  const example = sources.get(members[0]!)!.find((source) => !source.written)!.value;
  remarks.add({
    rule: 'input/contradiction',
    severity: 'warning',
    key: `group ${group.name}`,
    ...(hasUndumpedNodes ? { doubt: { through: 'disruption' } } : { irrelevant: 'every node is in the dump' }),
    remediation: 'correct the count, or list the nodes one by one',
    message: identified(
      `group ${group.name} declares ${count} nodes, but the dump has ${members.length} nodes of that name: nodes from both are used`,
      'group-size-mismatch',
      group.name,
      count,
      members.length,
    ),
    evidence: [
      evidence(placeOf(group, 'count'), `${count} nodes`),
      evidence(placeOf(example, 'name'), `${members.length} nodes in the dump`),
    ],
  });
  return true;
}

function reportUndumped(
  sources: ReadonlyMap<string, readonly InputSource<Node>[]>,
  groups: ReadonlyMap<string, Node>,
  dumped: ReadonlySet<string>,
  { remarks }: Cluster,
): void {
  const missing: Node[] = [];
  for (const all of sources.values()) if (all.every((source) => source.written)) missing.push(all[0]!.value);
  const all = [...missing, ...groups.values()];
  if (all.length === 0) return;
  const example = [...sources.values()].flat().find((source) => !source.written)!.value;
  const names = some(all.map((node) => (node.count === undefined ? node.name : `group ${node.name}`)));
  remarks.add({
    rule: 'input/contradiction',
    severity: 'warning',
    key: 'undumped nodes',
    doubt: { through: 'disruption' },
    message: identified(
      `${names} ${all.length === 1 ? 'is' : 'are'} in the inventory but not among the ${dumped.size} nodes of the dump: nodes from both are used`,
      'nodes-not-in-dump',
      names,
      all.length,
      dumped.size,
    ),
    evidence: [
      ...all.slice(0, 5).map((node) => evidence(placeOf(node, 'name'), 'not in the dump')),
      evidence(placeOf(example), 'the dump'),
    ] as [ReturnType<typeof evidence>],
    remediation: 'name a group after its nodes (worker for worker-1 to worker-60), or omit nodes that are already in a dump',
  });
}
