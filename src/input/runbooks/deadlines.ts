/** The deadlines of step documents. */
import { mayExpireDuringReboot } from '../../kubernetes/reboot-duration.js';
import { milliseconds, type Range, range } from '../../model/duration.js';
import type { GateDocument } from '../../model/step-document.js';
import { gatesOf } from './groups.js';
import type { RunbookStep } from './runbook.js';
import type { StepDocument } from '../../model/step-document.js';

type DeadlineDocument = NonNullable<StepDocument['deadlines']>[number];

/** The deadlines of a step. Those of a `gate` step name their gates, so that they keep their meaning on another step. */
const namedDeadlines = (document: StepDocument): DeadlineDocument[] =>
  (document.deadlines ?? []).map((one) => (document.action === 'gate' ? { gate: document.gate!, ...one } : one));

/** Whether two steps have a gate in common, so that a deadline could not say for which of its two waits it is. */
export const haveAmbiguousDeadline = (a: StepDocument, b: StepDocument): boolean =>
  (a.deadlines ?? b.deadlines) !== undefined && gatesOf(a).some((gate) => gatesOf(b).includes(gate));

/** `merged` is `previous` with the gates of `next`. The gates of one line share its deadline. */
export function withDeadlinesOf(merged: RunbookStep, previous: RunbookStep, next: RunbookStep): RunbookStep {
  const earlier = namedDeadlines(previous.document);
  const added = namedDeadlines(next.document);
  if (earlier.length + added.length === 0) return merged;
  const placeOfLast = previous.fields?.[`deadlines/${earlier.length - 1}`] ?? previous.at;
  const isSameLine = placeOfLast.file === next.at.file && placeOfLast.start === next.at.start;
  const last = earlier.at(-1);
  const isShared = isSameLine && last?.gate !== undefined && added.length === 1 && last.after === added[0]!.after;
  const deadlines = isShared ? earlier.with(-1, { ...last, gate: [...gatesOf(last), ...gatesOf(added[0]!)] }) : [...earlier, ...added];
  const places = deadlines.slice(earlier.length).map((_, index) => [`deadlines/${earlier.length + index}`, next.at] as const);
  return {
    ...merged,
    document: { ...merged.document, deadlines, ...(next.document.cleansUp && { cleansUp: true }) },
    fields: { ...merged.fields, ...Object.fromEntries(places) },
  };
}

/** A reboot without the deadlines of these gates. Undefined if one of them can expire while the host is down. */
export function withoutLongDeadlines(
  step: RunbookStep,
  gates: readonly GateDocument[],
  stated: Range | undefined,
): RunbookStep | undefined {
  const { deadlines = [], cleansUp, ...document } = step.document;
  const isOfGates = (deadline: DeadlineDocument): boolean => gatesOf(deadline).some((gate) => gates.includes(gate));
  const duration = range(document.duration) ?? stated;
  const timeLeft = ({ after }: DeadlineDocument): number => (milliseconds(after) ?? 0) - (range(document.delay)?.likely ?? 0);
  if (deadlines.some((one) => isOfGates(one) && mayExpireDuringReboot(timeLeft(one), duration))) return undefined;
  const kept = [...deadlines.entries()].filter(([, one]) => !isOfGates(one));
  if (kept.length === 0) return { ...step, document };
  const places = kept.map(([old], index) => [`deadlines/${index}`, step.fields?.[`deadlines/${old}`] ?? step.at] as const);
  return {
    ...step,
    document: { ...document, deadlines: kept.map(([, one]) => one), ...(cleansUp && { cleansUp }) },
    fields: { ...step.fields, ...Object.fromEntries(places) },
  };
}
