import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { LIKELY_SCENARIO } from '../engine/choices.js';
import { simulateRun } from '../engine/run.js';
import { anchorToProgress } from './progress.js';

/**
 * Fixes a plan's past to its likely scenario, so that mitigations cannot change the steps that have begun by `now`, in milliseconds from
 * its start. The latest of these keep their ranges of durations, and their gates.
 */
export function anchorAsPlanned(inventory: Inventory, plan: Plan, now: number): Plan {
  if (now <= 0) return plan;
  const begun = simulateRun(inventory, plan, LIKELY_SCENARIO).steps.filter(({ from, step }) => from <= now && !step.fault);
  const latest = begun.at(-1)?.from ?? 0;
  return anchorToProgress(inventory, plan, {
    now,
    began: new Map(begun.map(({ id, from }) => [id, from])),
    ended: new Map(begun.slice(0, -1).flatMap(({ id, to }) => (to <= latest ? [[id, to] as const] : []))),
    startedGroups: new Set(begun.map(({ id }) => id)),
  }).plan;
}
