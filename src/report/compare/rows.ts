/** The findings of a comparison, one row for each. */
import { type ReportedFinding, SEVERITY_RANK } from '../../model/finding.js';
import { firstOf } from '../../model/list.js';
import { messageWithLines } from '../findings/readable-names.js';
import type { Acceptance, Difference } from './difference.js';
import { findingMatcher } from './edits.js';
import type { Shown, ShownSide } from './print.js';
import { describeAcceptance, subjectOf } from './sentence.js';
import { isKnown } from './verdict.js';

/** A finding, and what the change did to it. */
export interface Row {
  readonly word: 'new' | 'worse' | 'open' | 'stays' | 'accepted' | 'lost' | 'better' | 'gone';
  readonly finding: ReportedFinding;
  /** `file:line:column` */
  readonly location: string;
  /** The finding's message, and how the finding changed. */
  readonly text: string;
}

export function locationOf(finding: ReportedFinding, { sources }: ShownSide): string {
  const { file, line, column } = sources.locate(finding.evidence[0].place);
  return `${file}:${line}:${column}`;
}

/** Regressions first, most severe first. A missing fact has a row only if the change fails because of that fact. */
export function rowsOf({ fresh, gone, worse, better, open, lost, accepted, unresolved = [], isBlocked }: Difference, shown: Shown): Row[] {
  const { before, after, failing, rewritten = [] } = shown;
  const isListed = (finding: ReportedFinding): boolean => isKnown(finding) || findingMatcher(failing)(finding);
  const whyLost = ({ rule, evidence: [{ place }] }: ReportedFinding): string =>
    rewritten.some((term) => term === rule || term === place.file)
      ? ': no longer checked in the same way'
      : ': a fact that it depends on was removed';
  const row = (word: Row['word'], finding: ReportedFinding, side: ShownSide, more = ''): Row => ({
    word,
    finding,
    location: locationOf(finding, side),
    text: messageWithLines(finding, side.report) + more,
  });
  return [
    [
      ...fresh.filter(isListed).map((one) => row('new', one, after)),
      ...worse.map(({ after: one, how }) => row('worse', one, after, beside(one, how))),
      ...open.filter(isListed).map((one) => row('open', one, after, ': no longer accepted')),
      ...unresolved.filter(isListed).map((one) => row('stays', one, after)),
      ...accepted.filter((one) => isListed(one.after)).map((one) => row('accepted', one.after, after, terms(one, after))),
    ],
    lost.map((one) => row('lost', one, before, isBlocked ? ': the plan is now blocked, and may no longer reach it' : whyLost(one))),
    better.map(({ after: one, how }) => row('better', one, after, `: ${how.join('; ')}`)),
    gone.filter(isKnown).map((one) => row('gone', one, before)),
  ].flatMap((group) => group.toSorted(mostSevereFirst));
}

export const mostSevereFirst = (a: Row, b: Row): number => SEVERITY_RANK[b.finding.severity] - SEVERITY_RANK[a.finding.severity];

/** Further findings are only counted. */
const MAX_ROWS = 30;

/** Rows as lines of text, which are not yet escaped. `below` gives the lines that follow a row. */
export function rowLines(rows: readonly Row[], below: (finding: ReportedFinding) => readonly string[] = () => []): string[] {
  const lines = rows
    .slice(0, MAX_ROWS)
    .flatMap(({ word, location, finding, text }) => [
      `${word.padEnd(6)} ${location}: ${finding.severity} ${text} [${finding.rule}]`,
      ...below(finding),
    ]);
  return rows.length > MAX_ROWS ? [...lines, `and ${rows.length - MAX_ROWS} more`] : lines;
}

/** Up to this many changes without effect get their own section. */
const MAX_WITHOUT_EFFECT = 3;

/** Summarizes many changes without effect in one sentence: a fresh snapshot changes names for every plan and drill. */
export function selectSections(
  differences: readonly Difference[],
  shown: Shown,
): { readonly listed: readonly Difference[]; readonly summarized: readonly string[] } {
  const isQuiet = (one: Difference): boolean => (one.only ?? one.unread) === undefined && rowsOf(one, shown).length === 0;
  const all = differences.filter((one) => one.changes.length > 0 || !isQuiet(one));
  const quiet = all.filter(isQuiet);
  if (quiet.length <= MAX_WITHOUT_EFFECT) return { listed: all, summarized: [] };
  return {
    listed: all.filter((one) => !quiet.includes(one)),
    summarized: [`The changes to ${firstOf(quiet.map(subjectOf), MAX_WITHOUT_EFFECT)} do not affect any prediction.`],
  };
}

/** The clauses that the finding does not already state about its baseline. */
function beside({ beyondBaseline = [] }: ReportedFinding, how: readonly string[]): string {
  const more = how.filter((clause) => !beyondBaseline.includes(clause));
  return more.length === 0 ? '' : `: ${more.join('; ')}`;
}

/** How an accepted finding got worse, and the location, expiry, owner and reason of its suppression. */
function terms(one: Acceptance, { sources }: ShownSide): string {
  const { before, how, suppression } = one;
  const grown = before === undefined ? ['new'] : how;
  const { reason, until, owner, ticket, place } = suppression ?? {};
  const at = place && sources.locate(place);
  const whose = [...(until === undefined ? [] : [`until ${until}`]), ...[owner, ticket].flatMap((word) => word ?? [])];
  const explanation = reason === undefined || suppression?.by === 'baseline' || suppression?.disabled ? '' : `: ${reason}`;
  return `: ${[...grown, `${describeAcceptance(one)}${at ? ` at ${at.file}:${at.line}` : ''}${whose.length > 0 ? ` (${whose.join(', ')})` : ''}${explanation}`].join('; ')}`;
}
