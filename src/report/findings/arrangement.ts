/** The four kinds of item in a report: mistakes with their harms, other findings, standing risks and questions. Every format groups so. */
import { type Consequence, consequencesOf, distinctHarms, harmsWithCause } from '../../engine/decision/consequences.js';
import { ALWAYS, harmsOf } from '../../engine/decision/harms.js';
import { meaningOf } from '../../engine/decision/meaning.js';
import { outranks, reasonOfHarm } from '../../engine/decision/reasons.js';
import { offsetsOf } from '../../input/read/explain/problem.js';
import { uniqueBy } from '../../model/collections.js';
import { type ReportedFinding, worstSeverity } from '../../model/finding.js';
import { memoize, memoizePerKey } from '../../model/memoize.js';
import { compareMistakes, isConsequence, openAttributions, STANDING } from '../../model/mistake.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { entriesOf, isClusterHazard } from './category.js';
import { belongs, entryOf, type Group, isInputError, isUnreadText, type ReportEntry } from './grouping.js';

/** A mistake, or a question on which a harm depends. */
export interface Cause {
  /** It has the severity of its worst consequence. */
  readonly finding: ReportedFinding;
  readonly original: ReportedFinding;
  readonly consequences: readonly Consequence[];
  /** The same mistake at further lines. */
  readonly repeats: readonly ReportedFinding[];
  /** The entries that it stands for. */
  readonly entries: readonly ReportEntry[];
}

export interface Arrangement {
  /** The worst first. */
  readonly causes: readonly Cause[];
  /** A cause is the worst item, apart from standing risks and questions. Otherwise the worst of `entries` opens the report. */
  readonly isLedByCause: boolean;
  readonly entries: readonly ReportEntry[];
  readonly standing: readonly Consequence[];
  /** The entries that `standing` stands for. */
  readonly standingEntries: readonly ReportEntry[];
  /** The findings of each text that is asked about. */
  readonly questions: readonly (readonly ReportedFinding[])[];
}

type BareCause = Omit<Cause, 'entries'>;

/** A doubt about a line of the plan. A note asks nothing, unless it has to be answered or accepted. */
export function isQuestion(finding: ReportedFinding): boolean {
  const { guess, rule, doubt, doubtId, severity } = finding;
  const isOpen = severity !== 'info' || doubtId !== undefined;
  return guess !== undefined || isUnreadText(finding) || (rule === 'input/plan' && doubt !== undefined && isOpen);
}

/** The fields of a runbook's step share its text. */
const textOf = ({ evidence: [{ place }] }: ReportedFinding): string => `${place.file} ${offsetsOf(place)?.start ?? place.pointer}`;

const diagnosedIn = memoize(({ findings }: Report) => findings.filter(({ mistake, attributions }) => mistake ?? attributions));

/** For each finding, those that it stands for because one step causes all of them. */
const similarIn = memoize(({ findings }: Report) => Map.groupBy(findings, ({ sameCauseAs = -1 }) => findings[sameCauseAs]));

function causeOf(same: readonly ReportedFinding[], own: readonly ReportedFinding[], timeline: Timeline): BareCause {
  const original = same[0]!;
  const lines = uniqueBy(same, ({ mistake }) => mistake!.key);
  const all = distinctHarms(lines.flatMap((one) => consequencesOf(one, own, timeline)));
  // Advice, such as that about the end of the plan, says again what the mistake says.
  const consequences = all.filter(({ finding, severity }) => severity === 'error' || meaningOf(finding) !== 'advice');
  return { finding: { ...original, severity: worstSeverity([...same, ...all]) }, original, consequences, repeats: lines.slice(1) };
}

/** Whether a mistake breaks nothing by itself. */
export const isAdvice = ({ finding, consequences }: BareCause): boolean => consequences.length === 0 && meaningOf(finding) === 'advice';

const compareCauses = (a: BareCause, b: BareCause): number => compareMistakes(a.finding, b.finding);

function causesAmong(marked: readonly ReportedFinding[], own: readonly ReportedFinding[], timeline: Timeline): BareCause[] {
  const kindOf = ({ rule, mistake }: ReportedFinding): string =>
    mistake!.isQuestion ? mistake!.key : `${rule} ${mistake!.fault} ${mistake!.repair}`;
  const ranked = marked.toSorted((a, b) => a.mistake!.rank - b.mistake!.rank);
  return [...Map.groupBy(ranked, kindOf).values()].map((same) => causeOf(same, own, timeline)).sort(compareCauses);
}

/** Whether each open harm of a finding has one of these causes, and goes with its repair. */
function isExplainedBy(finding: ReportedFinding, causes: readonly string[], timeline: Timeline): boolean {
  const explained = openAttributions(finding).filter(({ cause, isPartial }) => !isPartial && causes.includes(cause));
  if (explained.length === 0) return false;
  const harms = harmsOf(finding, explained[0]!.severity ?? finding.severity, timeline, ALWAYS).filter(({ kind }) => kind !== 'rule');
  const settled = [...explained, ...(finding.tolerated ?? [])].map(({ target }) => target);
  return harms.every(({ target }) => settled.includes(target));
}

/** Only a worse harm that remains after the repair comes before a mistake. */
function precedes({ consequences: [worst] }: BareCause, { finding }: ReportEntry, timeline: Timeline): boolean {
  if (finding.severity !== 'error' || finding.doubt || finding.isRaised || isInputError(finding)) return true;
  if (worst?.severity !== 'error' || worst.isPartial) return false;
  if (openAttributions(finding).some(({ isPartial }) => isPartial)) return false;
  return !harmsOf(finding, 'error', timeline, ALWAYS).some((harm) => outranks(reasonOfHarm('do-not-start', harm), worst));
}

/** Whether the report is about its mistakes, and so short. */
export const isAboutMistakes = ({ isLedByCause, causes }: Arrangement): boolean => isLedByCause && !causes.every(isAdvice);

function withQuestions(entries: readonly ReportEntry[]): Pick<Arrangement, 'entries' | 'questions'> {
  const asked = entries.map(({ finding }) => finding).filter(isQuestion);
  return { entries: entries.filter(({ finding }) => !isQuestion(finding)), questions: [...Map.groupBy(asked, textOf).values()] };
}

/** The open causes of the folded outages that no repair removes, and that no other entry has. An outage among them keeps its own causes. */
function remainingCauses(
  folded: readonly ReportEntry[],
  others: readonly ReportEntry[],
  report: Report,
  isRemoved: (finding: ReportedFinding) => boolean,
): ReportEntry[] {
  const shown = new Set(others.flatMap(({ finding, outage }) => [finding, ...(outage?.causes ?? [])]));
  const causes = new Set(folded.flatMap(({ outage }) => outage?.causes ?? []));
  const open = [...causes].filter((cause) => isClusterHazard(cause) && !shown.has(cause) && !isRemoved(cause));
  const entries = open.map((finding) => entryOf(finding, report));
  return entries.filter((entry) => !entries.some((other) => other !== entry && other.outage?.causes.includes(entry.finding)));
}

export const arrange = memoizePerKey((report: Report, group: Group): Arrangement => {
  const { timeline } = group;
  if (!timeline) return { causes: [], isLedByCause: false, standing: [], standingEntries: [], ...withQuestions(entriesOf(group)) };
  const own = diagnosedIn(report).filter((finding) => report.timelines.length === 1 || belongs(finding, timeline));
  const marked = own.filter(({ mistake, severity }) => mistake && severity !== 'info');
  const causes = causesAmong(marked, own, timeline);
  const keys = marked.map(({ mistake }) => mistake!.key);
  const withSimilar = ({ finding }: ReportEntry): ReportedFinding[] => [
    finding,
    ...(finding.similar ? (similarIn(report).get(finding) ?? []) : []),
  ];

  function isFolded(entry: ReportEntry): boolean {
    // Without a mistake, a standing risk that refuses the plan is explained in full.
    const isListed = entry.finding.severity !== 'error' || !causes.every(isAdvice);
    return withSimilar(entry).every((finding) => isExplainedBy(finding, isListed ? [...keys, STANDING] : keys, timeline!));
  }

  const rest = entriesOf(group).filter(({ finding }) => !marked.includes(finding));
  const folded = rest.filter(isFolded);
  const unfolded = rest.filter((entry) => !folded.includes(entry));
  const isRemoved = (finding: ReportedFinding): boolean => isExplainedBy(finding, [...keys, STANDING], timeline);
  const shown = [...unfolded, ...remainingCauses(folded, unfolded, report, isRemoved).filter(({ finding }) => !marked.includes(finding))];
  const headed = new Set(shown.flatMap(withSimilar));
  const byCause = Map.groupBy(folded, ({ finding }) =>
    causes.find(({ original, repeats }) => [original, ...repeats].some((cause) => isConsequence(finding, cause))),
  );
  return {
    causes: causes.map((cause) => ({ ...cause, entries: byCause.get(cause) ?? [] })),
    isLedByCause: causes.length > 0 && shown.every((entry) => precedes(causes[0]!, entry, timeline)),
    standing: harmsWithCause(
      STANDING,
      own.filter((finding) => !headed.has(finding)),
      timeline,
    ),
    standingEntries: byCause.get(undefined) ?? [],
    ...withQuestions(shown),
  };
});
