/** A guessed duration never protects, so a plan is also tried with commands that return at once. */
import type { SimulationTask } from '../../engine/simulate/explore/work.js';
import { hasGuessedPause } from '../../engine/simulate/plan/guessed-pauses.js';
import type { Finding } from '../../model/finding.js';
import { actionsOf, type Plan } from '../../model/plan.js';

const outagesOf = (findings: readonly Finding[]): Finding[] =>
  findings.filter(({ impacts, severity }) => impacts?.length && severity !== 'info');

/** The plan with such commands, if it then has a further or more severe outage. `judge` simulates the likely scenario. */
export function* withoutGuessedPauses(
  plan: Plan,
  findings: readonly Finding[],
  judge: (changed: Plan) => SimulationTask<readonly Finding[]>,
): SimulationTask<Plan | undefined> {
  const steps = actionsOf(plan.steps);
  if (plan.isHurried || !steps.some(hasGuessedPause)) return undefined;
  const known = outagesOf(findings);
  // The shortest durations are among the explored scenarios, so other plans would show at least a warning.
  if (!steps.some((step) => step.async) && !known.some(({ severity }) => severity === 'warning')) return undefined;
  const changed: Plan = { ...plan, isHurried: true };
  const isKnown = ({ rule, severity }: Finding): boolean =>
    known.some((other) => other.rule === rule && (other.severity === 'error' || other.severity === severity));
  return outagesOf(yield* judge(changed)).every(isKnown) ? undefined : changed;
}
