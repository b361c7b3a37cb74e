/** What is open in a runbook: its mistakes, other harms, questions and standing risks, the worst first. */
import type { Consequence } from '../../engine/decision/consequences.js';
import { decide } from '../../engine/decision/decide.js';
import type { Harm } from '../../model/decision.js';
import { definedFields } from '../../model/values.js';
import type { ReportedFinding } from '../../model/finding.js';
import { memoize } from '../../model/memoize.js';
import type { LineReading } from '../../model/reading.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { groupsOf } from '../../report/findings/grouping.js';
import { type OpenItem, openItems } from '../../report/findings/items.js';
import { withReadableNames } from '../../report/findings/readable-names.js';
import type { Subject } from '../subject.js';

export interface Position {
  readonly file: string;
  readonly line: number;
}

export type Item = OpenItem<StandingRisk> & {
  /** It stays the same while lines move. */
  readonly key: string;
  /** Absent if no line of the runbook is to blame. */
  readonly at: Position | undefined;
};

export interface StandingRisk extends Consequence {
  readonly key: string;
}

export const STANDING_ITEM = 'standing risks';

export interface Runbook {
  readonly file: string;
  readonly lines: readonly LineReading[];
  /** Absent while the runbook is invalid. */
  readonly timeline?: Timeline;
}

const runbooksOf = memoize(({ report, readings, runbooks: [file] }: Subject): (Runbook | undefined)[] => {
  if (report.timelines.length === 0) return file === undefined ? [] : [{ file, lines: readings[0]?.lines ?? [] }];
  return report.timelines.map(
    (timeline) => timeline.coverage?.lines && { file: timeline.planFile, lines: timeline.coverage.lines, timeline },
  );
});

/** Undefined if the selected plan is no runbook. */
export const runbookOf = (subject: Subject, timeline: number): Runbook | undefined =>
  runbooksOf(subject)[subject.report.timelines.length === 0 ? 0 : timeline];

/** The finding of the report for one that has readable names. */
export const originalOf = ({ report }: Subject, finding: ReportedFinding): ReportedFinding =>
  report.findings[withReadableNames(report).findings.indexOf(finding)]!;

const nameOf = ({ report, names }: Subject, finding: ReportedFinding): string =>
  names[withReadableNames(report).findings.indexOf(finding)] ?? '';

function withKeys(risks: readonly Consequence[], subject: Subject, report: Report, timeline: Timeline): StandingRisk[] {
  const keyOf = ({ finding, harm }: Consequence): string => (harm ? `${harm.kind} ${harm.target}` : nameOf(subject, finding));
  // Only the harms of a decision say what would tolerate them.
  const { harms } = decide(report, timeline);
  const decided = ({ harm }: Consequence): Harm | undefined =>
    harm && (harms.find(({ kind, target }) => kind === harm.kind && target === harm.target) ?? harm);
  return risks.map((risk) => ({ ...risk, ...definedFields({ harm: decided(risk) }), key: keyOf(risk) }));
}

function itemsIn(subject: Subject, index: number): Item[] {
  const { sources } = subject;
  const report = withReadableNames(subject.report);
  const timeline = report.timelines[index];
  const group = groupsOf(report).find((one) => one.timeline === timeline);
  const runbook = runbookOf(subject, index);
  if (!runbook || !group) return [];
  const files = new Set([runbook, ...runbook.lines].map(({ file }) => file));
  return openItems(report, group, sources).map((item): Item => {
    const place = item.places.find(({ file }) => files.has(file));
    const at = place && { file: place.file, line: sources.locate(place).line };
    if (item.kind !== 'standing') return { ...item, at, key: nameOf(subject, item.findings[0]!) };
    return { ...item, at, key: STANDING_ITEM, risks: withKeys(item.risks, subject, report, timeline!) };
  });
}

const known = memoize((_: Subject) => new Map<number, readonly Item[]>());

export const itemsOfRunbook = (subject: Subject, timeline: number): readonly Item[] =>
  known(subject).getOrInsertComputed(timeline, () => itemsIn(subject, timeline));
