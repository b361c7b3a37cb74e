/** What the text, the JSON and the watch say in the same words. */
import { approximateDuration, describeDuration } from '../../../model/duration.js';
import { type Finding, isCountedSeparately } from '../../../model/finding.js';
import { plural } from '../../../model/list.js';
import type { Proof } from '../proof.js';
import { blocks, type Difference, isSetAside } from '../recovery/difference.js';
import type { StepResult, Verdict } from '../verdict.js';

export const timestamp = (time: number): string => new Date(Math.ceil(time / 1000) * 1000).toISOString().replace('.000', '');
export const timeOfDay = (time: number): string => `${timestamp(time).slice(11, -1)} UTC`;
export const inSeconds = (ms: number): string => describeDuration(Math.ceil(ms / 1000) * 1000);

/** One thing that keeps the gate closed. */
interface Obstacle {
  readonly check: Difference['check'] | 'next-step' | 'settle';
  readonly message: string;
  readonly object?: string;
  readonly finding?: Finding;
  readonly fault?: Difference;
}

/** Leaves out the findings that only follow from others. */
function withoutConsequences(findings: readonly Finding[], step: StepResult | undefined): readonly Finding[] {
  const counted = findings.filter((finding) => isCountedSeparately(finding, step!.report.findings));
  return counted.length > 0 ? counted : findings;
}

export function obstaclesOf({ unreadable, differences, step, settling }: Verdict): Obstacle[] {
  return [
    ...(unreadable === undefined ? [] : [{ check: 'read' as const, message: unreadable }]),
    ...differences.filter(blocks).map((fault) => ({ check: fault.check, object: fault.object, message: fault.message, fault })),
    ...withoutConsequences(step?.blocking ?? [], step).map((finding) => ({
      check: 'next-step' as const,
      message: finding.message,
      finding,
    })),
    ...(settling === undefined ? [] : [{ check: 'settle' as const, message: `health must hold for another ${inSeconds(settling)}` }]),
  ];
}

export const warningsOf = ({ step }: Verdict): readonly Finding[] =>
  step?.report.findings.filter((finding) => finding.severity === 'warning' && !step.blocking.includes(finding)) ?? [];

/** From when the next step is safe, if waiting is all that it takes. */
export const describeSafeTime = ({ step, time }: Verdict): string | undefined =>
  step?.safeFrom === undefined ? undefined : `until ${timeOfDay(step.safeFrom)} (${approximateDuration(step.safeFrom - time)} more)`;

export function describeProof({ pods, withVolumes, needsVolumes }: Proof): string {
  if (pods === 0) return 'unproven';
  return `proven by ${plural(pods, 'pod')}${withVolumes > 0 ? ` (${withVolumes} with volumes)` : needsVolumes ? ', but not for volumes' : ''}`;
}

/** Something that is unhealthy, as opposed to a change or an event. */
export function isExcusedFault(difference: Difference): boolean {
  const { outcome, check } = difference;
  if (outcome === 'accepted' || isSetAside(difference)) return true;
  return outcome !== 'blocks' && outcome !== 'listed' && check !== 'object' && check !== 'event';
}
