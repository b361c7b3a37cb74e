/** The facts of the inventory that earlier steps have changed in a way that a query cannot compute. */
import type { ClusterView } from './view.js';

/**
 * Of a workload: `replicas`, the identity of its `pods`, their `pod labels`, and its `existence`.
 * Of a node: its `labels`, its `taints`, its `cordon`, and the files and units of its `host`. Of a node `pool`: its nodes.
 * Of the cluster: which `workloads`, `namespaces`, `nodes` and `pools` it has.
 */
export type Fact =
  | 'replicas'
  | 'pods'
  | 'pod labels'
  | 'existence'
  | 'labels'
  | 'taints'
  | 'cordon'
  | 'host'
  | 'pool'
  | 'workloads'
  | 'namespaces'
  | 'nodes'
  | 'pools';

/** The subject of a fact of the cluster, or of a change whose subjects are unknown. */
export const EVERY = '*';

/** `replicas` is the number that a workload has been scaled to. */
export interface Update {
  readonly fact: Fact;
  readonly subject: string;
  readonly replicas?: number | undefined;
}

/** By fact and subject. */
export type Updates = ReadonlyMap<string, Update>;

type Changes = ClusterView['changes'];

/** The entry of the changes that has the updates. No node can have this name. */
const UPDATES = '<updates>';

const keyOf = (fact: Fact, subject: string): string => `${fact} ${subject}`;

/** The same changes if nothing is new. */
export function withUpdates(changes: Changes, updates: readonly Update[]): Changes {
  const before = changes.get(UPDATES)?.updates;
  const isKnown = ({ fact, subject, replicas }: Update): boolean => {
    const known = before?.get(keyOf(fact, subject));
    return known !== undefined && known.replicas === replicas && !(fact === 'replicas' && subject === EVERY);
  };
  if (updates.every(isKnown)) return changes;
  const after = new Map(before);
  for (const update of updates) {
    const { fact, subject } = update;
    if (subject === EVERY) for (const [key, earlier] of after) if (earlier.fact === fact) after.delete(key);
    after.set(keyOf(fact, subject), update);
  }
  return new Map(changes).set(UPDATES, { updates: after });
}

/** The latest update of a fact. Undefined if the inventory is still right. */
export function updateOf(changes: Changes, fact: Fact, subject: string): Update | undefined {
  const updates = changes.get(UPDATES)?.updates;
  return updates?.get(keyOf(fact, subject)) ?? updates?.get(keyOf(fact, EVERY));
}

export const isOutdated = (changes: Changes, fact: Fact, subject: string): boolean => updateOf(changes, fact, subject) !== undefined;

/** Whether a fact is outdated for any subject. */
export const hasUpdates = (changes: Changes, fact: Fact): boolean =>
  [...(changes.get(UPDATES)?.updates?.values() ?? [])].some((update) => update.fact === fact);

/** Whether a step has changed any node. */
export const hasNodeChanges = (changes: Changes): boolean => changes.size > Number(changes.has(UPDATES));
