import { located, SHAPES } from '../../../model/shapes.js';
import type { ClusterInventorySpec } from '../../../generated/documents.js';
import { range } from '../../../model/duration.js';
import type { Finding } from '../../../model/finding.js';
import type * as model from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import { below, duplicateProblem, problem, unorderedRange } from '../explain/problem.js';
import type { Adapter, Fragment, Reading } from '../fragment.js';
import { isNative } from './kind.js';
import { readDocument } from './normalize.js';
import { withCanonicalWords } from './spellings.js';

/** Reads handwritten inventories. Their values override collected data. */
export const native: Adapter = {
  accepts: (document) => isNative(document, 'ClusterInventory'),
  read(written, index, parsed): Reading {
    const { document, findings, notes } = readDocument('ClusterInventoryDocument', written, index, parsed);
    if (findings.length > 0) return { fragments: [], plans: [], problems: findings, invalid: true };
    const { metadata, spec } = document as { metadata: { name: string }; spec: ClusterInventorySpec };
    const at = { file: parsed.file, pointer: `/${index}` };
    const parts: Record<string, unknown> = {};
    for (const [name, value] of Object.entries(withCanonicalWords(spec))) {
      const shape = SHAPES[name];
      if (shape) parts[name] = located(shape, value, { file: parsed.file, pointer: `/${index}/spec/${name}` });
    }
    const rebootDuration = range(spec.rebootDuration);
    const problems = [
      ...notes,
      ...unorderedRange(rebootDuration, 'rebootDuration', { file: parsed.file, pointer: `/${index}/spec` }),
      ...duplicateNodes((parts['nodes'] ?? []) as model.Node[]),
      ...duplicateMembers(parts['etcd'] as model.Etcd | undefined),
    ];
    const fragment: Fragment = {
      format: 'native',
      authority: 'written',
      at,
      cluster: { value: metadata.name, place: { file: parsed.file, pointer: `/${index}/metadata/name` } },
      ...(spec.kubernetesVersion !== undefined && {
        kubernetesVersion: { value: spec.kubernetesVersion, place: { file: parsed.file, pointer: `/${index}/spec/kubernetesVersion` } },
      }),
      ...(spec.provenance !== undefined && { provenance: spec.provenance as NonNullable<Fragment['provenance']> }),
      ...(rebootDuration && { rebootDuration }),
      ...parts,
      problems,
    };
    return { fragments: [fragment], plans: [], problems: [], invalid: false };
  },
};

/** Reports duplicate node names, including clashes with the members of a group. */
function duplicateNodes(nodes: readonly model.Node[]): Finding[] {
  const first = new Map<string, model.Node>();
  const problems: Finding[] = [];
  const placeOf = (node: model.Node) => ({ file: node.at.file, pointer: below(node.at.pointer, 'name') });
  for (const node of nodes) {
    const other = first.get(node.name);
    const message = identified(`two nodes are named ${node.name}`, 'duplicate-node', node.name);
    if (other) problems.push(duplicateProblem(placeOf(node), placeOf(other), message));
    else first.set(node.name, node);
  }
  for (const node of nodes) {
    const member = /^(.+)-(\d+)$/.exec(node.name);
    const group = member ? first.get(member[1]!) : undefined;
    if (group?.count !== undefined && Number(member![2]) >= 1 && Number(member![2]) <= group.count) {
      const message = identified(
        `${node.name} is both a separate node and a member of the group ${group.name}`,
        'node-also-in-group',
        node.name,
        group.name,
      );
      const members = { place: placeOf(group), label: `${group.name}-1 to ${group.name}-${group.count} here` };
      problems.push(problem('input/contradiction', placeOf(node), message, 'a node here', 'error', [members]));
    }
  }
  return problems;
}

/** Reports etcd members that have the same name and nothing else to identify them, since they would count as one. */
function duplicateMembers(etcd: model.Etcd | undefined): Finding[] {
  const bare = etcd?.members?.filter(({ node, host, address }) => (node ?? host ?? address) === undefined) ?? [];
  const first = new Map<string, Place>();
  return bare.flatMap(({ name, at }) => {
    const place = { file: at.file, pointer: below(at.pointer, 'name') };
    const other = first.get(name);
    if (other === undefined) {
      first.set(name, place);
      return [];
    }
    const message = identified(
      `two etcd members are named ${name}: specify the node, host or address of each`,
      'duplicate-etcd-member',
      name,
    );
    return [duplicateProblem(place, other, message)];
  });
}
