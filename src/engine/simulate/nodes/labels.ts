import { matchesNodeSelection, selectedLabelKeys } from '../../../kubernetes/scheduler/filters/node-affinity.js';
import type { Mutable } from '../../../model/values.js';
import { constraintsKey } from '../scheduler/static-filters.js';
import type { SchedulingConstraints } from '../workload/facts.js';
import { countOf, findNode, type Inventory, labelOf, type Node } from '../../../model/inventory.js';
import type { Cause } from '../../../model/timeline.js';
import type { Population } from './population.js';
import type { Batch } from '../plan/batches.js';

/** The node labels of one run, tracked per inventory entry. */
export interface NodeLabels {
  /** Grows with every change. */
  readonly version: number;
  /** The number of nodes that match the selector. Undefined if the labels of some node are unknown. */
  readonly countMatching: (selector: Readonly<Record<string, string>>) => number | undefined;
  /** The current value on one node. */
  readonly valueOn: (node: string, key: string) => string | undefined;
  /** Sets a label on the nodes of a batch. `undefined` removes it. */
  readonly change: (batch: Pick<Batch, 'hosts' | 'classes'>, key: string, value: string | undefined, cause: Cause) => void;
  readonly removeAll: (key: string, cause: Cause) => void;
  /**
   * The inventory entries that a pod selected at the start and no longer does. None if it now selects another one: the scheduler does not
   * follow a label that moves.
   */
  readonly deselected: (pod: SchedulingConstraints) => ReadonlySet<Node>;
  /** The last change of any of these labels. */
  readonly lastChange: (keys: readonly string[]) => Cause | undefined;
  /** The change that gave a label its current value on an individually simulated node. */
  readonly lastChangeOn: (node: string, key: string) => Cause | undefined;
}

const NO_NODES: ReadonlySet<Node> = new Set();

/** Starts from the inventory's labels, and copies them only on a change. */
export function createNodeLabels(inventory: Inventory, population: Population): NodeLabels {
  /** For changed entries: the number of nodes with each value of each label. */
  const changed = new Map<Node, Map<string, Map<string | undefined, number>>>();
  const causes = new Map<string, Cause>();
  const causesByHost = new Map<string, Cause>();
  const deselections = new Map<string, ReadonlySet<Node>>();

  function valuesOf(node: Node, key: string): Map<string | undefined, number> {
    const own = changed.getOrInsertComputed(node, () => new Map<string, Map<string | undefined, number>>());
    return own.getOrInsertComputed(key, () => new Map([[node.labels?.[key], countOf(node)]]));
  }

  function set(node: Node, key: string, value: string | undefined, count: number): void {
    const values = valuesOf(node, key);
    let left = count;
    for (const [old, number] of [...values]) {
      if (old === value || left === 0) continue;
      const taken = Math.min(left, number);
      values.set(old, number - taken);
      values.set(value, (values.get(value) ?? 0) + taken);
      left -= taken;
    }
  }

  /** A label of a group changes once all its nodes agree on the new value. */
  function relabelled(node: Node): Node {
    const current = { ...node.labels };
    for (const [key, values] of changed.get(node)!) {
      const [value, ...others] = [...values].flatMap(([one, count]) => (count > 0 ? [one] : []));
      if (others.length > 0) continue;
      if (value === undefined) delete current[key];
      else current[key] = value;
    }
    // Without its roles, which imply labels.
    const { roles: _, ...rest } = node;
    return { ...rest, labels: current };
  }

  function deselected(pod: SchedulingConstraints): ReadonlySet<Node> {
    if (!selectedLabelKeys(pod).some((key) => causes.has(key))) return NO_NODES;
    const selects = (node: Node): boolean => matchesNodeSelection(node, pod, pod.selectorIsKnown);
    const differing = [...changed.keys()].filter((node) => selects(node) !== selects(relabelled(node)));
    return differing.every(selects) ? new Set(differing) : NO_NODES;
  }

  const labels: Mutable<Pick<NodeLabels, 'version'>> & Omit<NodeLabels, 'version'> = {
    version: 0,
    deselected: (pod) =>
      labels.version === 0 ? NO_NODES : deselections.getOrInsertComputed(`${labels.version} ${constraintsKey(pod)}`, () => deselected(pod)),
    valueOn(name, key) {
      const node = findNode(inventory, name);
      const values = node && changed.get(node)?.get(key);
      return values ? [...values].find(([, count]) => count > 0)?.[0] : node && labelOf(node, key);
    },
    countMatching(selector) {
      let sum = 0;
      for (const node of inventory.nodes) {
        if (node.labels === undefined && !changed.has(node)) return undefined;
        const own = changed.get(node);
        sum += Math.min(
          ...Object.entries(selector).map(([key, value]) => {
            const values = own?.get(key);
            return values ? (values.get(value) ?? 0) : node.labels?.[key] === value ? countOf(node) : 0;
          }),
        );
      }
      return sum;
    },
    change({ hosts, classes }, key, value, cause) {
      for (const host of hosts) {
        const node = population.hosts.get(host)?.node;
        if (labels.valueOn(host, key) !== value) causesByHost.set(`${host} ${key}`, cause);
        if (node) set(node, key, value, 1);
      }
      for (const [id, count] of classes) {
        let left = count;
        for (const [node, nodeClass] of population.classOf) {
          if (nodeClass.id !== id || left === 0) continue;
          const taken = Math.min(left, countOf(node));
          set(node, key, value, taken);
          left -= taken;
        }
      }
      causes.set(key, cause);
      labels.version++;
    },
    removeAll(key, cause) {
      for (const node of inventory.nodes)
        if (node.labels?.[key] !== undefined || changed.get(node)?.has(key)) set(node, key, undefined, countOf(node));
      causes.set(key, cause);
      labels.version++;
    },
    lastChangeOn: (node, key) => causesByHost.get(`${node} ${key}`),
    lastChange(keys) {
      return keys.flatMap((key) => causes.get(key) ?? []).sort((a, b) => b.at - a.at)[0];
    },
  };
  return labels;
}
