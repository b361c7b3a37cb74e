import { type Finding, type Severity, SEVERITY_RANK } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import type { Report } from '../../model/report.js';
import { matches } from '../../model/suppression.js';
import type { Configuration, FailOn, Settings } from './settings.js';
import { plural } from '../../model/list.js';
import type { RunOptions } from '../../model/options.js';
import { isOpaque } from '../../model/effects.js';
import type { Timeline } from '../../model/timeline.js';

/** The thresholds that decide the exit status. */
export interface Thresholds {
  /** The lowest severity at which a finding fails the run. */
  readonly limitOf: (finding: Finding) => FailOn;
  /** Set if only a change is checked. */
  readonly touched?: Touched | undefined;
}

/** Attributes findings and locations to a change. */
export interface Touched {
  /** Whether the change touched the finding's line, or removed the fact that it lacks. */
  readonly finding: (finding: Finding) => boolean;
  /** Whether the change touched the line. */
  readonly place: (place: Place) => boolean;
}

export const isAtLeast = (severity: Severity, limit: FailOn): boolean =>
  limit !== 'never' && SEVERITY_RANK[severity] >= SEVERITY_RANK[limit];

const STRICT: Readonly<Record<FailOn, number>> = { info: 3, warning: 2, error: 1, never: 0 };

export const stricter = (a: FailOn, b: FailOn): FailOn => (STRICT[b] > STRICT[a] ? b : a);

/** The rule for findings that fail only under the configuration before a change. */
export const LOWERED_RULE = 'suppression/lowered';

/** The severity at which a rule's findings fail the run. A locked rule keeps at least the threshold of the locking configuration. */
export const failOnThreshold = ({ failOn, locked }: Settings, rule: string): FailOn =>
  rule === LOWERED_RULE
    ? 'info'
    : locked.filter(({ value }) => matches(value.rule, rule)).reduce((limit, { value }) => stricter(limit, value.failOn), failOn);

/** The same for a finding: `--fail-on`, or else the configuration of the finding's file. */
export const thresholdOf = (
  { options, config }: { readonly options: Pick<RunOptions, 'failOn'>; readonly config: Pick<Configuration, 'of'> },
  { rule, evidence }: Finding,
): FailOn => options.failOn ?? failOnThreshold(config.of(evidence[0].place.file), rule);

/** Why a run fails, or undefined if it passes. Causes count as findings. Unknown facts that a change did not introduce do not count. */
export function failureReason(
  { findings, summary, timelines }: Report,
  { limitOf, touched }: Thresholds,
  failOnUnknown: boolean,
): string | undefined {
  const counted = touched
    ? findings.filter((finding) => finding.rule !== 'input/unknown' || finding.isRaised || touched.finding(finding))
    : findings;
  const failing = counted.filter((finding) => isAtLeast(finding.severity, limitOf(finding)));
  if (failing.length > 0 && failing.every(({ isRaised }) => isRaised))
    return `${plural(failing.length, 'unsettled doubt')} (--fail-on-doubt, failOnDoubt)`;
  const [mostSevere] = failing;
  if (mostSevere) {
    const { severity } = mostSevere;
    const count = failing.filter((one) => one.severity === severity).length;
    if (mostSevere.rule === LOWERED_RULE) return `${plural(count, severity)} under the configuration before this change`;
    return `${severity === 'info' ? plural(count, 'note') : plural(count, severity)} at or above the threshold, which is ${limitOf(mostSevere)} here (--fail-on, failOn)`;
  }
  if (!failOnUnknown) return undefined;
  const given = 'and --fail-on-unknown was given';
  const facts = touched ? counted.filter(({ rule }) => rule === 'input/unknown').length : summary.rules.unknown;
  if (facts > 0)
    return touched
      ? `${plural(facts, 'fact')} made unknown by this change, ${given}`
      : `${plural(facts, 'rule')} could not be checked because data is missing, ${given}`;
  if (counted.some(({ rule, severity }) => rule === 'input/unknown' && severity === 'warning')) return `an input is incomplete, ${given}`;
  const commands = touched ? opaquePlaces(timelines).filter(touched.place).length : opaqueSteps(timelines);
  return commands > 0 ? `it is unknown what ${plural(commands, 'command')} ${commands === 1 ? 'does' : 'do'}, ${given}` : undefined;
}

/** The number of steps with a command or manifest whose effect is known only from the plan. */
export const opaqueSteps = (timelines: readonly Timeline[]): number =>
  timelines.reduce((sum, { steps }) => sum + new Set(steps.flatMap(({ step }) => (isOpaque(step) ? [step.at.pointer] : []))).size, 0);

/** The locations of those steps. */
export const opaquePlaces = (timelines: readonly Timeline[]): Place[] =>
  timelines.flatMap(({ steps }) => steps.flatMap(({ step }) => (isOpaque(step) ? [step.at] : [])));
