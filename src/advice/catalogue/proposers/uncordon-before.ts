import { actionsWith } from '../../../model/actions.js';
import { placeOf, samePlace } from '../../../model/place.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import type { Impact } from '../../../model/timeline.js';
import { uncordonAfter } from '../drains.js';
import {
  stepsCausing,
  type MitigationCandidate,
  formatStepIds,
  type Proposer,
  rewriteSteps,
  type MitigationContext,
} from '../mitigation.js';

const CORDONS = actionsWith('cordons');

/** Uncordons the nodes that earlier steps left cordoned, before a drain whose pods need them. */
export const uncordonBefore: Proposer = (situation) => {
  for (const impact of situation.impacts) {
    if ((impact.kind !== 'drain-blocked' && impact.kind !== 'pods-pending') || impact.covered) continue;
    const found = withUncordon(situation, impact);
    if (found) return [{ ...found, kind: 'step', inventory: situation.inventory }];
  }
  return [];
};

function withUncordon(situation: MitigationContext, impact: Impact): Pick<MitigationCandidate, 'change' | 'now' | 'plan'> | undefined {
  const { plan } = situation;
  // The blocked drain is the last step among the causes.
  const cordoning = stepsCausing({ ...situation, impacts: [impact] }, [impact.kind], CORDONS);
  const waits = cordoning.at(-1);
  if (!waits) return undefined;
  // A managed platform's cordon and drain have no place for a step between them.
  const left = cordoning.slice(0, -1).filter((step) => !(waits.pool && samePlace(placeOf(step), placeOf(waits))));
  if (left.length > 0)
    return {
      change: `uncordon the nodes of ${formatStepIds(left.map(({ id }) => id))} before ${waits.id}`,
      now: `uncordon the nodes of ${formatStepIds(left.map(({ id }) => id))}`,
      plan: { ...plan, steps: rewriteSteps(plan.steps, (step) => (step === waits ? [...left.map(uncordonAfter), step] : [step])) },
    };
  // Inside an `each`, the cause is the same drain in an earlier batch. A standalone drain must keep its nodes empty for the next step.
  if (waits.pool || !isInEach(plan.steps, waits)) return undefined;
  if (impact.cause.filter(({ place }) => samePlace(place, placeOf(waits, 'action'))).length < 2) return undefined;
  const atEnd = (steps: readonly Step[]): Step[] =>
    steps.map((step) => {
      if (step.kind === 'action') return step;
      const own = atEnd(step.steps);
      return { ...step, steps: step.kind === 'each' && step.steps.includes(waits) ? [...own, uncordonAfter(waits)] : own };
    });
  return { change: `uncordon each node of ${waits.id} before the next one`, plan: { ...plan, steps: atEnd(plan.steps) } };
}

const isInEach = (steps: readonly Step[], wanted: ActionStep): boolean =>
  steps.some((step) => step.kind !== 'action' && ((step.kind === 'each' && step.steps.includes(wanted)) || isInEach(step.steps, wanted)));
