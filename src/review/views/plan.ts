import { briefStepName } from '../../report/findings/readable-names.js';
import { memoize } from '../../model/memoize.js';
import { isMoreSevere, type Severity } from '../../model/finding.js';
import type { Timeline, TimelineStep } from '../../model/timeline.js';
import type { Report } from '../../model/report.js';
import { present } from '../../report/text/escape.js';
import { type Assessment, assess } from '../../report/simulation/assessment.js';
import { cardRows } from '../../report/simulation/card-text.js';
import { rowLines } from '../../report/simulation/rows.js';
import { type Line, line } from '../../report/text/paint.js';
import { describeStepEffect } from '../../report/sections/plan-summary.js';
import { BEFORE_THE_CHANGE, stepCards } from '../../report/simulation/step-cards.js';
import { formatOffset } from '../../model/offset.js';
import { plural } from '../../model/list.js';
import { hang } from '../../report/text/wrap.js';
import { stepRows } from '../layout.js';
import { noTimelineReason } from '../no-timeline.js';
import { bodyRows, type PlanScreen, shown, type State } from '../state.js';
import type { Subject } from '../subject.js';
import { exactly, filled, rule } from './row.js';

/** The written steps in chronological order, each once however many batches it has. */
export const planSteps = memoize(({ steps }: Timeline): readonly TimelineStep[] => {
  const seen = new Set<object>();
  return steps.filter(({ step }) => (seen.has(step) ? false : seen.add(step)));
});

/** The first and last line, from 0, on which a step is written. */
export function lineOfStep({ sources }: Subject, timeline: Timeline, index: number): readonly [number, number] {
  const step = planSteps(timeline)[index];
  if (!step) return [0, 0];
  const { line: first, endLine, endColumn } = sources.locate({ file: step.step.at.file, pointer: step.step.at.pointer });
  return [first - 1, Math.max(first - 1, endLine - 1 - Number(endColumn === 1))];
}

const SIGN: Readonly<Record<Severity, string>> = { error: 'E', warning: 'W', info: 'i' };

/** The highest severity of the findings at each line. */
const signsOf = memoize(({ report, sources }: Subject) => {
  const signs = new Map<string, Severity>();
  for (const { severity, evidence } of report.findings.slice(0, 2000)) {
    const { file, line: row } = sources.locate(evidence[0].place);
    const key = `${row} ${file}`;
    const there = signs.get(key);
    if (there === undefined || isMoreSevere(severity, there)) signs.set(key, severity);
  }
  return signs;
});

/** The plan's source with the selected step marked, and a description of that step. */
export function view(state: State, screen: PlanScreen): Line[] {
  const { size, look } = state;
  const subject = shown(state);
  const timeline = subject.report.timelines[state.timeline];
  if (!timeline)
    return filled(
      [line(''), ...hang('  ', noTimelineReason(subject), Math.min(size.columns, 110), 2).map((text) => line(text))],
      bodyRows(size),
    );
  const step = Math.max(0, Math.min(screen.step, planSteps(timeline).length - 1));
  const below = stepRows(size);
  const room = bodyRows(size) - below;
  const [first, last] = lineOfStep(subject, timeline, step);
  const mark = look.unicode ? '…' : '...';
  const file = planSteps(timeline)[step]?.step.at.file ?? timeline.planFile;
  const rows: Line[] = [];
  for (let n = Math.max(0, screen.top); rows.length < room; n++) {
    const text = subject.sources.line(file, n + 1);
    if (text === undefined) break;
    const sign = signsOf(subject).get(`${n + 1} ${file}`);
    const own = n >= first && n <= last;
    const pieces: Line = [
      { text: own ? '> ' : '  ' },
      { text: sign === undefined ? ' ' : SIGN[sign], ...(sign && { style: sign }) },
      { text: `${String(n + 1).padStart(5)} `, style: 'dim' },
      { text: present(text, 0), ...(own && { style: 'bold' as const }) },
    ];
    rows.push(exactly(pieces, size.columns, mark));
  }
  return [...filled(rows, room), ...filled(about(subject.report, timeline, step, state), below)];
}

/** The cards of `planSteps`, in the same order. */
export const cardsOf = memoize((assessment: Assessment) => stepCards(assessment, BEFORE_THE_CHANGE));

/** What the step does, and as much of its card as fits. */
function about(report: Report, timeline: Timeline, index: number, { size, look }: State): Line[] {
  const step = planSteps(timeline)[index];
  const assessment = assess(report, timeline);
  const card = cardsOf(assessment)[index];
  if (!step || !card) return [rule('', size.columns, look.unicode)];
  const rows = [{ head: 'does', texts: [describeStepEffect(step)] }, ...cardRows(card, assessment)];
  const lines = rowLines(rows, Math.min(size.columns, 110), 1);
  const hidden = lines.length + 1 - stepRows(size);
  const title = `${index + 1}/${planSteps(timeline).length} ${briefStepName(card.step, timeline)}, ${formatOffset(card.from)} to ${formatOffset(card.to)}`;
  return [rule(`${title}${hidden > 0 ? `; c: ${plural(hidden, 'more line')}` : ''}`, size.columns, look.unicode), ...lines];
}
