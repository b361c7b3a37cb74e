import { formatDuration } from '../../../model/duration.js';
import type { Inventory } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import type { Impact } from '../../../model/timeline.js';
import { dnsFacts, workloadFacts } from '../../../engine/simulate/workload/facts.js';
import { requiredFlags, withDrainFlags } from '../drains.js';
import { type MitigationCandidate, formatStepIds, type Proposer, rewriteSteps, type MitigationContext } from '../mitigation.js';

function failing({ impacts, steps }: MitigationContext): { readonly impact: Impact; readonly step: ActionStep }[] {
  return impacts.flatMap((impact) => {
    if (impact.kind !== 'drain-failed') return [];
    const begun = impact.cause[0]!.place;
    const step = steps.find(
      ({ action, step: { at } }) => action === 'drain' && begun.file === at.file && begun.pointer.startsWith(`${at.pointer}/`),
    );
    return step ? [{ impact, step: step.step }] : [];
  });
}

function withFlags(
  { inventory, plan }: MitigationContext,
  steps: readonly ActionStep[],
  flagsText: string,
  flags: Readonly<Record<string, unknown>>,
  cost: string,
): MitigationCandidate {
  const pointers = new Set(steps.map(({ at }) => at.pointer));
  return {
    change: `use ${flagsText} for ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'setting',
    inventory,
    plan: {
      ...plan,
      steps: rewriteSteps(plan.steps, (own) => [pointers.has(own.at.pointer) ? withDrainFlags(own, flags) : own]),
    },
    cost,
  };
}

export const addRequiredDrainFlags: Proposer = (situation) => {
  const { flags, added, lacksOne } = requiredFlags(failing(situation).map(({ impact }) => impact));
  if (flags.length === 0) return [];
  const cost = flags.map(({ drawback }) => drawback).join('; ');
  return [withFlags(situation, actionsOf(situation.plan.steps).filter(lacksOne), list(flags.map(({ text }) => text)), added, cost)];
};

/** A timeout in milliseconds that is longer than the longest grace period of the pods that may be on a node. */
export function sufficientDrainTimeout(inventory: Inventory): number {
  const graces = [dnsFacts(inventory), ...workloadFacts(inventory)].flatMap((facts) => facts?.grace ?? []);
  return Math.ceil((Math.max(...graces) + 60_000) / 60_000) * 60_000;
}

export const longerDrainTimeout: Proposer = (situation) => {
  const late = failing(situation).filter(
    ({ impact }) => (impact.asks ?? impact.refused ?? impact.class['addon'] ?? impact.class['held']) === undefined,
  );
  if (late.length === 0) return [];
  const timeout = formatDuration(sufficientDrainTimeout(situation.inventory));
  const steps = late.map(({ step }) => step);
  return [withFlags(situation, steps, `--timeout=${timeout}`, { timeout }, 'the drain may take that long')];
};
