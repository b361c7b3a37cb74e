import { describeDuration, exactDuration } from '../../../model/duration.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import {
  stepsCausingStaleWatches,
  stepsWithSuccessor,
  formatStepIds,
  type Proposer,
  type MitigationContext,
  replaceSteps,
  propose,
} from '../mitigation.js';

const waiting = (situation: MitigationContext, ms: number) => {
  const steps = stepsWithSuccessor(stepsCausingStaleWatches(situation), situation);
  const longer = exactDuration(ms);
  return replaceSteps(situation.plan, steps, (step) => [{ ...step, wait: longer }]);
};

/** The outages that stale Service rules can cause. */
const STALE: ReadonlySet<ImpactKind> = new Set<ImpactKind>(['service-routing-stale', 'dns-resolution', 'service-unreachable']);

/** Waits after each step until the last stale watch has recovered. */
export const longWait: Proposer = (situation) => {
  const steps = stepsWithSuccessor(stepsCausingStaleWatches(situation), situation);
  // Rules that are only briefly stale still matter if pods move meanwhile.
  if (!situation.impacts.some(({ kind, covered }) => STALE.has(kind) && !covered)) return [];
  const stale = situation.impacts.filter((impact) => impact.kind === 'service-routing-stale' && impact.target === undefined);
  if (steps.length === 0 || stale.length === 0 || stale.some((impact) => impact.worst.to === null)) return [];
  const simulated = situation.steps.filter((entry) => steps.includes(entry.step));
  // Counts from the end of the step. A watch can also go stale only then, when a load balancer host takes its address back.
  const left = stale.map(({ from, worst }) => {
    const during = simulated.findLast((entry) => entry.from <= from && from <= entry.to);
    return worst.to! - from - (during ? during.to - from : 0);
  });
  const wait = Math.ceil(Math.max(0, ...left) / 60_000) * 60_000;
  if (wait === 0) return [];
  return propose(situation, {
    change: `wait ${describeDuration(wait)} after ${formatStepIds(steps.map((step) => step.id))}`,
    kind: 'wait',
    plan: waiting(situation, wait),
  });
};

/** An obvious idea: five minutes between the steps. */
export const shortWait: Proposer = (situation) => {
  const steps = stepsWithSuccessor(stepsCausingStaleWatches(situation), situation);
  if (steps.length === 0) return [];
  return propose(situation, {
    change: `waiting five more minutes after ${formatStepIds(steps.map((step) => step.id))}`,
    kind: 'wait',
    plan: waiting(situation, 300_000),
  });
};
