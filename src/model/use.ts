/** How widely a plan uses a step. An acceptance of the step ends when that use gets wider. */
import { plural } from './list.js';

export interface Use {
  readonly onControlPlane: boolean;
  readonly onWorkers: boolean;
  /** Some of its nodes are not drained at that time. */
  readonly isUndrained: boolean;
  /** The most hosts that it acts on at the same time. */
  readonly atOnce: number;
}

/** The narrowest use that includes all of these. */
export const widestUse = (all: readonly Use[]): Use => ({
  onControlPlane: all.some((use) => use.onControlPlane),
  onWorkers: all.some((use) => use.onWorkers),
  isUndrained: all.some((use) => use.isUndrained),
  atOnce: all.reduce((most, use) => Math.max(most, use.atOnce), 0),
});

/** Clauses that say how a use exceeds the accepted one. */
export const howWider = (accepted: Use, now: Use): string[] => [
  ...(now.onControlPlane && !accepted.onControlPlane ? ['the step now acts on the control plane'] : []),
  ...(now.onWorkers && !accepted.onWorkers ? ['the step now acts on workers'] : []),
  ...(now.isUndrained && !accepted.isUndrained ? ['its nodes are not drained'] : []),
  ...(now.atOnce > accepted.atOnce ? [`the step acts on ${plural(now.atOnce, 'host')} at once instead of ${accepted.atOnce}`] : []),
];
