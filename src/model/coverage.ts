import { type Place, samePlace } from './place.js';
import { GUESS_RULE } from './reading.js';
import type { Suppressed, Suppression } from './suppression.js';
import type { Timeline } from './timeline.js';
import type { Finding } from './finding.js';

/** Steps as written in the plan: each counts once, however many nodes or batches it has. The next four fields add up to `total`. */
export interface StepCounts {
  readonly total: number;
  readonly simulated: number;
  /** Their effect is unknown, in whole or in part. */
  readonly unrecognized: number;
  /** Unrecognized, and suppressed with a reason. */
  readonly accepted: number;
  /** Never started, for example after a drain that blocks indefinitely. */
  readonly notReached: number;
  /** Guesses that are neither answered nor suppressed with a reason; absent if there are none. They do not count towards `total`. */
  readonly unconfirmed?: number;
}

/** The rules that report a step which is not simulated. */
const STEP_RULES: readonly string[] = ['input/plan', 'input/reference'];

/** How many steps of these timelines were simulated. */
export function countSteps(timelines: readonly Timeline[], suppressed: readonly Suppressed[]): StepCounts {
  const counts = { total: 0, simulated: 0, unrecognized: 0, accepted: 0, notReached: 0 };
  let unconfirmed = 0;
  for (const timeline of timelines) {
    const started = timeline.steps.length;
    const { total, simulated, unrecognized } = timeline.coverage ?? { total: started, simulated: started, unrecognized: [] };
    const isAccepted =
      (...rules: string[]) =>
      (place: Place) =>
        suppressed.some((entry) => rules.includes(entry.finding.rule) && accepts(entry, place, timeline));
    const accepted = unrecognized.filter(isAccepted(...STEP_RULES)).length;
    const guesses = timeline.coverage?.guesses ?? [];
    unconfirmed += guesses.length - guesses.filter(isAccepted(GUESS_RULE)).length;
    counts.total += total;
    counts.simulated += simulated;
    counts.unrecognized += unrecognized.length - accepted;
    counts.accepted += accepted;
    counts.notReached += total - simulated - unrecognized.length;
  }
  return { ...counts, ...(unconfirmed > 0 && { unconfirmed }) };
}

/** The counts for a reader, who needs to know which steps are `unrecognized`. */
export type NamedStepCounts = StepCounts & { readonly names: readonly string[] };

export function countAndNameSteps(timelines: readonly Timeline[], suppressed: readonly Suppressed[]): NamedStepCounts {
  const names = timelines.flatMap((timeline) => {
    const { unrecognized = [], unrecognizedIds = [] } = timeline.coverage ?? {};
    const isAccepted = (place: Place): boolean =>
      suppressed.some((entry) => STEP_RULES.includes(entry.finding.rule) && accepts(entry, place, timeline));
    return unrecognizedIds.filter((_, index) => !isAccepted(unrecognized[index]!));
  });
  return { ...countSteps(timelines, suppressed), names };
}

/** Whether a finding is the doubt about a step that is not simulated, or that was guessed. */
export const isAboutStep = ({ rule, doubt }: Finding): boolean => doubt !== undefined && (rule === 'input/plan' || rule === GUESS_RULE);

/** Only a reason accepts such a step. Disabling the rule hides the finding but gives no reason. */
export const acceptsStep = ({ disabled, reason }: Suppression): boolean => !disabled && reason !== undefined;

function accepts({ finding, suppression }: Suppressed, step: Place, { cluster }: Timeline): boolean {
  if (!acceptsStep(suppression)) return false;
  if (finding.cluster !== undefined && finding.cluster !== cluster) return false;
  return (finding.alike ?? [finding.evidence[0]]).some(({ place }) => samePlace(place, step));
}
