/** A drain that several budgets block has one harm. A change can remove each part of it on its own. */
import { counts, type Harm } from '../../model/decision.js';
import { uniqueBy } from '../../model/collections.js';
import type { Timeline } from '../../model/timeline.js';

/** The harms of a timeline with its pods, with one harm for each workload whose eviction is refused. */
export function withBlockedWorkloads(harms: readonly Harm[], { pods = [] }: Pick<Timeline, 'pods'>): Harm[] {
  const refused = pods.flatMap((step) => step.pods.filter(({ outcome, blockedBy }) => outcome === 'stays' && blockedBy !== undefined));
  const blocked = uniqueBy(refused, ({ workload }) => workload);
  return harms.flatMap((harm) => {
    const isCombined = harm.kind === 'drain-blocked' && counts(harm) && harm.heldBy === undefined && blocked.length > 1;
    if (!isCombined) return harm;
    return blocked.map(({ workload, blockedBy }) => ({
      ...harm,
      target: workload,
      message: `${blockedBy} allows no eviction of ${workload}`,
    }));
  });
}
