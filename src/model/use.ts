/** How widely a plan uses a step. An acceptance of the step ends when that use gets wider. */
import { plural } from './list.js';

/** From the safest state of a node to the least safe one. `attempted`: the plan continues even if the drain leaves pods. */
const DRAIN_STATES = ['drained', 'attempted', 'undrained'] as const;
export type DrainState = (typeof DRAIN_STATES)[number];

export const leastDrained = (all: readonly DrainState[]): DrainState => DRAIN_STATES.findLast((state) => all.includes(state)) ?? 'drained';

/** What may follow a step and limit its harm. Stored ids depend on this order. */
export const SAFEGUARDS = ['node-wait', 'server-wait', 'returned-members'] as const;
export type Safeguard = (typeof SAFEGUARDS)[number];

const WITHOUT_SAFEGUARD: Readonly<Record<Safeguard, string>> = {
  'node-wait': 'the plan no longer waits for its node to be Ready',
  'server-wait': 'the plan no longer waits for its API server or for etcd',
  'returned-members': 'the plan no longer returns the member to its load balancer',
};

export interface Use {
  readonly onControlPlane: boolean;
  readonly onWorkers: boolean;
  /** The state of its least drained node at that time. */
  readonly drain: DrainState;
  /** The most hosts that it acts on at the same time. */
  readonly atOnce: number;
  readonly safeguards?: readonly Safeguard[];
}

/** The narrowest use that includes all of these. */
export const widestUse = (all: readonly Use[]): Use => ({
  onControlPlane: all.some((use) => use.onControlPlane),
  onWorkers: all.some((use) => use.onWorkers),
  drain: leastDrained(all.map((use) => use.drain)),
  atOnce: all.reduce((most, use) => Math.max(most, use.atOnce), 0),
});

/** Clauses that say how a use exceeds the accepted one. */
export const howWider = (accepted: Use, now: Use): string[] => [
  ...(now.onControlPlane && !accepted.onControlPlane ? ['the step now acts on the control plane'] : []),
  ...(now.onWorkers && !accepted.onWorkers ? ['the step now acts on workers'] : []),
  ...(leastDrained([now.drain, accepted.drain]) !== accepted.drain ? ['its nodes are not drained'] : []),
  ...(now.atOnce > accepted.atOnce ? [`the step acts on ${plural(now.atOnce, 'host')} at once instead of ${accepted.atOnce}`] : []),
  ...(accepted.safeguards ?? []).flatMap((safeguard) => (now.safeguards?.includes(safeguard) ? [] : WITHOUT_SAFEGUARD[safeguard])),
];
