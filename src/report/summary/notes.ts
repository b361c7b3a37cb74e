import { hasDiff } from '../../model/mistake.js';
import { approximateDuration } from '../../model/duration.js';
import { backgroundUses, isBackground } from '../../model/impacts/audience.js';
import { longestOutage } from '../../model/impacts/intervals.js';
import { type Finding, NOT_LINTED, PUBLISHED_CHANGE, VERSION_DATA, missingFactNames } from '../../model/finding.js';
import { firstOf, plural } from '../../model/list.js';
import type { Report } from '../../model/report.js';
import { impactsOf, withCount } from '../findings/description.js';
import { collectAdvice } from '../sections/missing-facts.js';
import { type Sources, suggestedCommand } from '../reporter.js';
import { hasRisksToAccept } from '../sections/acceptances.js';
import { labelledCommand } from '../text/frame.js';
import { cells, fit } from '../text/escape.js';
import { escape } from '../../model/escape.js';
import { type Line, line } from '../text/paint.js';
import { type Context, labelled } from './finding.js';
import { changesVerdict } from '../../engine/decision/conditions.js';

const MAX_LISTED = 3;

/** The assumptions on which the verdict depends. */
export function decisiveAssumptions({ timeline, columns }: Context): Line[] {
  const assumed = (timeline?.pivots ?? [])
    .filter(({ values }) => changesVerdict(values))
    .map(({ fact, assumed: value, assumedClause }) => assumedClause ?? `${fact} is ${value}`);
  return assumed.length === 0 ? [] : labelled('The verdict assumes: ', firstOf(assumed, MAX_LISTED), columns);
}

/** Findings of severity info. If `compact`, only their rules are named, except for the notes on a step that causes an impact. */
export function noteLines(findings: readonly Finding[], context: Context, compact: boolean): Line[] {
  const skipped = findings.filter(({ rule }) => rule === 'input/ignored');
  const gaps = findings.filter((finding) => finding.impacts && impactsOf(finding, context.timeline).every(isBackground));
  const notes = findings.filter(
    (finding) => !skipped.includes(finding) && !gaps.includes(finding) && finding.missing === undefined && finding.rule !== NOT_LINTED,
  );
  const isOnCause = ({ rule, evidence: [{ place }] }: Finding): boolean =>
    rule === 'input/plan' &&
    (context.timeline?.impacts ?? []).some(({ cause }) =>
      cause.some(({ place: { file, pointer } }) => file === place.file && pointer.startsWith(`${place.pointer}/`)),
    );
  const shown = notes.filter((note, i) => (compact ? isOnCause(note) : note.rule !== notes[i - 1]?.rule)).slice(0, MAX_LISTED);
  const rest = notes.filter((finding) => !shown.includes(finding));
  const rules = firstOf([...new Set(rest.map(({ rule }) => rule))], MAX_LISTED);
  return [
    ...gapLines(gaps, context),
    ...shown.flatMap((finding) => labelled('Note: ', `${withCount(finding)} [${finding.rule}]`, context.columns)),
    ...(rest.length === 0 ? [] : labelled('Not shown: ', `${plural(rest.length, 'note')} (${rules})`, context.columns)),
    ...uncheckedChanges(findings, context),
    ...skippedLine(skipped, context),
  ];
}

/** The footer only counts the rules that lack a fact, which does not say that an upgrade may break something. */
const uncheckedChanges = (findings: readonly Finding[], { columns }: Context): Line[] =>
  findings.flatMap(({ missing }) => (missing?.rules?.includes(PUBLISHED_CHANGE) ? labelled('Note: ', missing.fact, columns) : []));

/** One note for all the short gaps that no user feels. */
function gapLines(gaps: readonly Finding[], { timeline, columns }: Context): Line[] {
  const impacts = gaps.flatMap((finding) => impactsOf(finding, timeline));
  const names = [...new Set(impacts.flatMap(({ target }) => target ?? []))].sort();
  if (names.length === 0) return [];
  const length = approximateDuration(longestOutage(impacts, (impact) => impact) ?? 0);
  const isOne = names.length === 1;
  const text = `${firstOf(names, 2)} ${isOne ? 'has a gap' : 'have gaps'} of up to ${length}, but ${isOne ? 'serves' : 'serve'} only ${backgroundUses(impacts)}`;
  return labelled('Note: ', `${text} [${gaps[0]!.rule}]`, columns);
}

function skippedLine([first, ...others]: readonly Finding[], { columns }: Context): Line[] {
  if (first === undefined) return [];
  const more = others.length > 0 ? ` (+${others.length} more)` : '';
  return [line(`${shortened(escape(`Note: ${first.message}`), columns - more.length)}${more}`)];
}

/** A sentence in at most `room` cells: without its parentheses if it is too long, and else cut after a word. */
function shortened(text: string, room: number): string {
  const fitting = [text, text.replace(/ \([^()]*\)/g, '')].find((candidate) => cells(candidate) <= room);
  return fitting ?? `${fit(text, room - 3).replace(/[ ,;:]+\S*$/, '')} ...`;
}

export const startTimeLines = ({ timeline, columns }: Context): Line[] =>
  (timeline?.premises ?? []).flatMap(({ about, text }) =>
    about === 'start-times' || about === 'volumes' ? labelled('Note: ', text, columns) : [],
  );

/** The flags that kubectl requires for drain steps that list none. */
export function drainFlagLines({ timeline, columns }: Context): Line[] {
  const flags = (timeline?.assumptions ?? []).flatMap(({ drainFlag }) => drainFlag ?? []);
  if (flags.length === 0) return [];
  const loss = flags.includes('--force') ? '. Pods without a controller are not recreated.' : '';
  return labelled('Note: ', `kubectl drain needs ${flags.join(' ')}${loss}`, columns);
}

/** The command for the next step: a repair, an answer or an acceptance. */
function nextCommand({ findings, summary, timelines }: Report): string | undefined {
  const hasEdit = findings.some(({ mistake }) => mistake && hasDiff(mistake));
  // `review` needs a real cluster.
  if (timelines.some(({ assumed }) => assumed)) return hasEdit ? 'fix' : undefined;
  const helped = timelines.find(({ counterfactuals }) => counterfactuals.some(({ helps }) => helps));
  if (helped) return helped.coverage?.lines ? 'fix --mitigate' : 'fix';
  // The review also repairs mistakes.
  if (timelines.some(({ coverage }) => coverage?.answers?.some(({ answers }) => answers.length > 0))) return 'review';
  if (findings.some(({ mistake }) => mistake && !mistake.isQuestion)) return 'fix';
  return summary.error + summary.warning > 0 || findings.some(({ guess }) => guess) ? 'review' : undefined;
}

const MAX_FILES = 10;

function notLintedLines(findings: readonly Finding[], columns: number): Line[] {
  const files = findings.filter(({ rule }) => rule === NOT_LINTED).map(({ evidence }) => evidence[0].place.file);
  if (files.length === 0) return [];
  const [verb, which] = files.length === 1 ? ['seems', 'it'] : ['seem', 'one'];
  const advice = `To lint ${which}, name it on the command line or under plans in premortem.yaml.`;
  return labelled('Not linted: ', `${firstOf(files, MAX_FILES)} ${verb} to change a cluster. ${advice}`, columns);
}

/** What was not checked, and how to go on. `hasEntries`: the report has the entries that accept its risks. */
export function footer(report: Report, sources: Sources, columns: number, hasEntries: boolean): Line[] {
  const { findings, summary, timelines } = report;
  const { unknown } = summary.rules;
  const unchecked = `${plural(unknown, 'rule')} ${unknown === 1 ? 'needs' : 'need'} more data`;
  const next = timelines.length > 0 ? nextCommand(report) : undefined;
  const entries = !hasEntries && hasRisksToAccept(report) ? ', and the entries that accept a risk' : '';
  return [
    ...(summary.suppressed > 0 ? [line(`${summary.suppressed} suppressed`, 'dim')] : []),
    ...notLintedLines(findings, columns),
    ...(unknown > 0 ? labelled('Not checked: ', `${unchecked}${howToComplete(findings)}`, columns) : []),
    ...(timelines.length > 0 || entries ? labelled('More: ', `--verbose has all details${entries}.`, columns) : []),
    ...(next ? labelledCommand('Next:', suggestedCommand(next, sources), columns) : []),
  ];
}

function howToComplete(findings: readonly Finding[]): string {
  if (findings.some(({ rule, severity }) => rule === VERSION_DATA && severity !== 'info')) return ', some of them newer version data.';
  const facts = findings.flatMap(({ missing }) => missing ?? []);
  const advice = collectAdvice(facts);
  if (advice !== undefined) return `. ${advice}`;
  const names = missingFactNames(findings);
  return names.length === 0 ? '.' : ` (${firstOf(names, MAX_LISTED)}).`;
}
