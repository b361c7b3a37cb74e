/** The part of the default report about one plan, with as much detail as its lines allow. */
import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { type Arrangement, arrange, type Cause, isAboutMistakes, isAdvice } from '../findings/arrangement.js';
import type { Group } from '../findings/grouping.js';
import { alreadyBrokenSection } from '../sections/already-broken.js';
import { planTitle } from '../sections/header.js';
import { causeHeading, causeSection } from '../sections/mistakes.js';
import { propertyLines } from '../sections/properties.js';
import { questionRows, questionSection } from '../sections/questions.js';
import { standingSection } from '../sections/standing-risks.js';
import { drainSection } from '../sections/step-pods.js';
import { type Line, line } from '../text/paint.js';
import type { Context } from './finding.js';
import { heightOf, layOutFindings, type Part } from './layout.js';
import { decisiveAssumptions, drainFlagLines, noteLines, startTimeLines } from './notes.js';
import { overviewChart } from './overview.js';
import { leadsOf } from './ranking.js';

/** The lines of a plan without a mistake, with one, and for each further one. */
const LINES = { plain: 60, mistake: 40, further: 20 };
/** Rows of a list if there is room to spare. */
const MAX_ROWS = 12;

export const targetLines = (arrangement: Arrangement): number =>
  isAboutMistakes(arrangement) ? LINES.mistake + LINES.further * (arrangement.causes.length - 1) : LINES.plain;

/** What is printed even if there is no room. */
interface Minimum {
  readonly consequences: number;
  readonly rows: number;
  readonly hasNotes: boolean;
  readonly hasRepairLines: boolean;
}

/** A report with a mistake takes the first of these that fits. */
const MINIMUMS: readonly Minimum[] = [
  { consequences: 4, rows: 3, hasNotes: true, hasRepairLines: true },
  { consequences: 3, rows: 3, hasNotes: false, hasRepairLines: true },
  { consequences: 2, rows: 1, hasNotes: false, hasRepairLines: true },
  { consequences: 3, rows: 3, hasNotes: false, hasRepairLines: false },
  { consequences: 1, rows: 1, hasNotes: false, hasRepairLines: false },
];

export interface Summary {
  readonly sections: Line[][];
  readonly notes: Line[];
  /** The findings that are counted, and have no heading. */
  readonly grouped: Finding[];
}

function summarize(group: Group, report: Report, context: Context, reserved: number, minimum: Minimum): Summary {
  const { timeline, sources, columns } = context;
  const arrangement = arrange(report, group);
  const hasCause = isAboutMistakes(arrangement);
  const problems = arrangement.entries.filter(({ finding }) => finding.severity !== 'info');
  const infos = arrangement.entries.map(({ finding }) => finding).filter(({ severity }) => severity === 'info');
  const rows = questionRows(arrangement.questions, timeline, sources);
  const listOf = (lines: (most: number) => Line[]): Part => ({ short: lines(minimum.rows), long: lines(MAX_ROWS) });
  const standing = listOf((most) => standingSection(arrangement.standing, timeline, sources, columns, most));
  const questions = listOf((most) => questionSection(rows, columns, most, false));
  const answered: Part = { short: questions.short, long: questionSection(rows, columns, MAX_ROWS) };
  const asked = rows.length <= minimum.rows ? answered : questions;
  const drain = listOf((most) => (hasCause ? [] : drainSection(timeline, columns, most)));
  const charted = [...problems, ...arrangement.standingEntries];
  const chart: Part = { short: [], long: timeline && !hasCause ? overviewChart(charted, timeline, columns) : [] };
  const title = timeline ? planTitle(timeline, columns) : [];
  const broken = alreadyBrokenSection(group, sources, columns);
  const { isLedByCause } = arrangement;
  const explained = (cause: Cause): Line[] => causeSection(cause, context, minimum.consequences, minimum.hasRepairLines);
  // The lines for advice would overlap those of the repair before it.
  const isAside = (cause: Cause): boolean => isAdvice(cause) && cause !== arrangement.causes[0];
  const causes = arrangement.causes.map(
    (cause): Part => ({
      short: isLedByCause && !isAside(cause) ? explained(cause) : causeHeading(cause, context),
      long: isAside(cause) ? causeHeading(cause, context) : explained(cause),
    }),
  );
  const details = [
    ...(hasCause ? [] : startTimeLines(context)),
    ...drainFlagLines(context),
    // Without a cluster, the verdict counts the lines that were not understood.
    ...noteLines(timeline?.assumed ? infos.filter(({ plan }) => plan === undefined) : infos, context, hasCause || chart.long.length > 0),
  ];
  const notes = [...propertyLines(timeline, columns), ...decisiveAssumptions(context), ...(minimum.hasNotes ? details : [])];
  const { sections, grouped, whole } = layOutFindings(problems, leadsOf(problems, report, timeline), context, {
    room: targetLines(arrangement) - reserved - notes.length - heightOf([title, broken]) - Number(!isLedByCause && causes.length > 0),
    explainsFirst: !hasCause,
    parts: [standing, asked, drain, chart, ...causes],
  });
  const formOf = (part: Part): Line[] => (whole.has(part) ? part.long : part.short);
  const rest = [standing, drain, chart, asked].map(formOf);
  const all = isLedByCause
    ? [...causes.map(formOf), ...sections]
    : [
        ...sections,
        ...causes.map(formOf).map((lines, index) => (index === 0 ? [line('Also wrong in the plan:', 'bold'), ...lines] : lines)),
      ];
  const findings = group.broken.some(({ severity }) => severity === 'error') ? [broken, ...all] : [...all, broken];
  return { sections: [title, ...findings, ...rest], notes, grouped };
}

/** `reserved` is the number of lines that the report prints beside those of the plan. */
export function summarizePlan(group: Group, report: Report, context: Context, reserved: number): Summary {
  const arrangement = arrange(report, group);
  // The results of the properties never take the room of a repair.
  const lastWithRepair = MINIMUMS.findLast(({ hasRepairLines }) => hasRepairLines);
  const roomFor = (minimum: Minimum): number =>
    targetLines(arrangement) + (minimum === lastWithRepair ? propertyLines(context.timeline, context.columns).length : 0);
  const fits = ({ sections, notes }: Summary, minimum: Minimum): boolean =>
    reserved + heightOf(sections) + notes.length <= roomFor(minimum);
  for (const minimum of MINIMUMS.slice(0, -1)) {
    const summary = summarize(group, report, context, reserved, minimum);
    if (!isAboutMistakes(arrangement) || fits(summary, minimum)) return summary;
  }
  return summarize(group, report, context, reserved, MINIMUMS.at(-1)!);
}
