/** The plan's own lines, for the pages that an approver signs. */
import { escape } from '../../model/escape.js';
import { memoize } from '../../model/memoize.js';
import type { ActionStep } from '../../model/plan.js';
import type { PlanText, StepText } from '../../model/plan-text.js';
import { lineKey } from '../../model/reading.js';
import { marginOf } from '../findings/margin.js';
import type { Timeline } from '../../model/timeline.js';
import { type Line, line } from '../text/paint.js';

/** A line of a file as it is. It is never wrapped, because half of a command is another command. */
export const verbatim = (lead: string, text: string): Line => line(`${lead}${escape(text.replaceAll('\t', '    '))}`.trimEnd());

/** Each file of a runbook, with what each line was taken for, and its number. */
export function planListings({ planText, coverage }: Timeline): { readonly title: string; readonly lines: Line[] }[] {
  const readings = new Map(coverage?.lines?.map((reading) => [lineKey(reading), reading]));
  return (planText?.files ?? [])
    .filter(({ lines }) => lines.length > 0)
    .map(({ file, lines }) => {
      const margins = lines.map((_, index) => marginOf(readings.get(lineKey({ file, line: index + 1 }))));
      const width = margins.reduce((most, { length }) => Math.max(most, length), 0) + 1;
      const leadOf = (index: number): string => margins[index]!.padEnd(width) + String(index + 1).padStart(String(lines.length).length);
      return { title: `The plan as written: ${file}`, lines: lines.map((text, index) => verbatim(`${leadOf(index)} | `, text)) };
    });
}

const textsById = memoize(({ steps }: PlanText) => new Map(steps.map((one) => [one.id, one])));

/** The text of a step, or of the step that it is derived from. Undefined if the plan gives no command for it. */
export function stepTextOf({ id }: ActionStep, { planText }: Timeline): StepText | undefined {
  if (!planText) return undefined;
  const parts = id.split('/');
  const ids = parts.map((_, dropped) => parts.slice(0, parts.length - dropped).join('/'));
  return ids.map((one) => textsById(planText).get(one)).find(Boolean);
}
