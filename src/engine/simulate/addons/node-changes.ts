import type { AddedNode } from '../../../kubernetes/addons/addon.js';
import { findNode } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { type ActionStep, actionsOf, type Step } from '../../../model/plan.js';
import type { World } from '../engine/world.js';
import type { Batch } from '../plan/batches.js';

/** The cordons and new nodes that operators react to. */
export interface NodeChanges {
  readonly isCordoned: (node: string | undefined) => boolean;
  readonly added: () => readonly AddedNode[];
  readonly beginDrain: (step: ActionStep, batch: Batch) => void;
}

const NONE: readonly AddedNode[] = [];

const plannedNodes = memoize((steps: readonly Step[]): readonly AddedNode[] =>
  actionsOf(steps).flatMap(({ action, nodes, newNodes }) =>
    action === 'add' ? (nodes?.names ?? []).map((name) => ({ name, template: newNodes })) : [],
  ),
);

export function trackNodeChanges({ before, nodeState, population, labels }: World): NodeChanges {
  /** Nodes that a platform has cordoned, and whose drain has not begun. */
  const waiting = new Set<string>();
  const begun = new Set<string>();
  const { addedNodes } = nodeState;
  return {
    isCordoned: (node) => node !== undefined && (nodeState.isCordoned(node) || waiting.has(node)),
    added: () => (addedNodes.isOpen() ? plannedNodes(population.steps).filter(({ name }) => addedNodes.has(name)) : NONE),
    beginDrain({ pool }, { hosts }) {
      const label = pool?.cordonsBy;
      const name = label && hosts[0] !== undefined && labels.valueOn(hosts[0], label);
      if (pool && label && name && !begun.has(`${pool.id} ${name}`)) {
        begun.add(`${pool.id} ${name}`);
        for (const node of pool.nodes) if (findNode(before, node)?.labels?.[label] === name) waiting.add(node);
      }
      for (const host of hosts) waiting.delete(host);
    },
  };
}
