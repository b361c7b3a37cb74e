import { hasTrait } from '../../../model/actions.js';
import { countOf, findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { nameOfPart, type NodePart, partNamed, sizeOfPart } from '../../../model/node-set.js';
import { placeOf } from '../../../model/place.js';
import { oldestBySkew } from '../../../kubernetes/skew-policy.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { relation, type Row } from '../relation.js';
import { isEverywhere, partsOf } from '../facts/targets.js';
import { kubeletGates } from './component.js';

const fields = {
  step: { type: 'string', what: 'id of the plan step, across all batches' },
  how: {
    type: 'string',
    what: 'restart: only the kubelet restarts; boot: its host is rebooted or started',
    words: ['restart', 'boot'],
  },
  node: { type: 'string', what: 'name of the first node' },
  count: { type: 'int', what: 'on how many nodes' },
  version: { type: 'string', what: "the kubelet's version", fact: 'kubeletVersion' },
  gates: { type: 'list<string>', what: 'feature gates of the kubelet that are set, as Name=true', fact: 'kubelet/flags' },
} as const;

export const kubeletStart = relation({
  name: 'kubeletStart',
  what: 'Kubelets of one version restarted directly (restart, or run with affects) or with their host (reboot, start). For upgrades, see kubeletUpgrade.',
  example: 'affected("volumeReconstruction", kubeletStart.version)',
  fields,
  rows({ inventory, timeline }) {
    const least = { version: oldestBySkew(inventory)?.onNodes };
    const groups = new Map<string, { row: Row<typeof fields>; seen: Set<string>; count: number }>();
    for (const execution of timeline.steps) {
      const how = startOf(execution);
      if (how === undefined) continue;
      for (const part of isEverywhere(execution) ? everything(inventory) : partsOf(execution, inventory)) {
        const node = findNode(inventory, part.entry);
        if (!node) continue;
        const gates = kubeletGates(node);
        const key = `${execution.step.id}\0${node.kubeletVersion}\0${gates && JSON.stringify(gates)}`;
        let group = groups.get(key);
        if (!group) groups.set(key, (group = { row: rowOf(execution, how, node, gates), seen: new Set(), count: 0 }));
        const own = nameOfPart(part);
        if (!group.seen.has(own)) group.count += sizeOfPart(part);
        group.seen.add(own);
      }
    }
    return [...groups.values()].map(({ row, count }) => ({ ...row, least, values: { ...row.values, count } }));
  },
});

const everything = (inventory: Inventory): readonly NodePart[] => inventory.nodes.map(({ name }) => partNamed(inventory, name));

function startOf({ action, step: { component, affects } }: TimelineStep): 'restart' | 'boot' | undefined {
  if (hasTrait(action, 'bootsHost')) return 'boot';
  if (action === 'restart' && component === 'kubelet') return 'restart';
  return action === 'run' && affects?.components?.includes('kubelet') ? 'restart' : undefined;
}

const rowOf = (
  { id, step }: TimelineStep,
  how: 'restart' | 'boot',
  node: Node,
  gates: readonly string[] | undefined,
): Row<typeof fields> => ({
  values: { step: step.id, how, node: node.name, count: countOf(node), version: node.kubeletVersion, gates },
  place: placeOf(step, 'action'),
  places: { version: placeOf(node, 'kubeletVersion'), gates: placeOf(node, node.kubelet ? 'kubelet' : 'kubeletVersion') },
  of: node.name,
  steps: [id],
});
