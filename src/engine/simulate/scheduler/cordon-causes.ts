import { list } from '../../../model/list.js';
import { type NodePart } from '../../../model/node-set.js';
import type { Cause } from '../../../model/timeline.js';
import type { PodSet } from '../workload/pod-set.js';
import type { Cordon } from './types.js';

/** The time of the cordons in the inventory. */
export const BEFORE_PLAN = -1;

/** Whether the names of these parts take a plural verb: there are several, or one is a range. */
export const arePlural = (parts: readonly NodePart[]): boolean =>
  parts.length > 1 || parts.some(({ first, last = first }) => first !== undefined && first !== last);

export const blockingCordonCause = ({ facts }: PodSet, cordon: Cordon | undefined, now: number): Cause[] =>
  cordon ? [stillCordonedCause(cordon, `a pod of ${facts.label} waits`, now)] : [];

/** `effect` is a clause such as "pods wait". */
export function stillCordonedCause({ names, isPlural, by, at }: Cordon, effect: string, now: number): Cause {
  const nodes = names.length > 3 ? `${names[0]} and ${names.length - 1} more` : list(names);
  return {
    at: now,
    event: `${nodes} ${isPlural ? 'are' : 'is'} still cordoned, and ${effect} for a node`,
    label: at === BEFORE_PLAN ? `cordoned before the plan began: ${effect}` : `leaves ${nodes} cordoned: ${effect}`,
    nodes: names,
    place: by,
  };
}
