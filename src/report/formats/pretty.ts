import { verdictOfReport } from '../../engine/decision/verdict.js';
import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { entriesOf } from '../findings/category.js';
import { type Group, groupsOf } from '../findings/grouping.js';
import { withReadableNames } from '../findings/readable-names.js';
import { cacheLocations, type Reporter } from '../reporter.js';
import { acceptanceBlock, acceptanceHint, wideEntryNotes } from '../sections/acceptances.js';
import { alreadyBrokenSection } from '../sections/already-broken.js';
import { guessSection, standsAlone } from '../sections/guesses.js';
import { planTitle } from '../sections/header.js';
import { drainSection } from '../sections/step-pods.js';
import { unreadSection } from '../sections/unread.js';
import { overall, verdict } from '../sections/verdict.js';
import type { Context } from '../summary/finding.js';
import { heightOf, layOutFindings, type Part, TARGET_LINES } from '../summary/layout.js';
import { decisiveAssumptions, drainFlagLines, footer, noteLines, startTimeLines } from '../summary/notes.js';
import { overviewChart } from '../summary/overview.js';
import { leadsOf } from '../summary/ranking.js';
import { joinSections, type Line, paint } from '../text/paint.js';
import { columnsOf } from '../text/wrap.js';
import { verbose } from './verbose.js';
import { trialLines } from '../sections/trials.js';

/** Rows of a list of pods, guesses or unread lines, with and without room to spare. */
const MAX_ROWS = 12;
const MIN_ROWS = 3;

/** The default report: the worst concern with its causes and its fix, the other concerns in short, and the verdict last. */
export const pretty: Reporter = (original, allSources, look) => {
  if (look.verbose) return verbose(original, allSources, look);
  const report = withReadableNames(original);
  const sources = cacheLocations(allSources);
  const columns = columnsOf(look.columns);
  const groups = groupsOf(report);
  const footerLines = footer(report, sources, columns);
  const trials = trialLines(report, columns);
  const wideEntries = wideEntryNotes(report, sources, columns, true);
  const block = acceptanceBlock(report, sources, columns, true);
  const hint = acceptanceHint(report, sources, columns);
  // The next step after a refusal is a fix, so its entries are printed only if there is room.
  const isRefused = block.length > 0 && ['do-not-start', 'no-verdict'].includes(verdictOfReport(report).code);
  const plans = groups.map((group) => {
    const shared = [wideEntries, block.length === 0 || isRefused ? hint : block, footerLines];
    const reserved = heightOf([...shared, verdict(group, report, columns)]) - 1;
    const plan = summarizePlan(group, report, { timeline: group.timeline, sources, look, columns }, reserved);
    return { ...plan, result: group.timeline || groups.length === 1 ? verdict(group, report, columns, plan.grouped) : [] };
  });

  function sectionsWith(entries: readonly Line[]): Line[][] {
    const acceptances = [...wideEntries, ...entries];
    const end = [...(entries.length === 0 ? hint : []), ...footerLines];
    if (plans.length === 1) {
      const { sections, notes, result } = plans[0]!;
      return [...sections, acceptances, [...notes, ...end], trials, result];
    }
    const grouped = plans.flatMap((plan) => plan.grouped);
    const body = plans.flatMap(({ sections, notes, result }) => [...sections, [...notes, ...result]]);
    return [...body, acceptances, end, trials, overall(groups, report, columns, grouped)];
  }

  const lines = joinSections(sectionsWith(block));
  return paint(isRefused && lines.length > TARGET_LINES * plans.length ? joinSections(sectionsWith([])) : lines, look.colour);
};

interface Summary {
  readonly sections: Line[][];
  readonly notes: Line[];
  readonly grouped: Finding[];
}

function summarizePlan(group: Group, report: Report, context: Context, reserved: number): Summary {
  const { timeline, sources, columns } = context;
  const entries = entriesOf(group);
  const problems = entries.filter((entry) => entry.finding.severity !== 'info' && standsAlone(entry));
  const infos = entries.map(({ finding }) => finding).filter(({ severity, guess }) => severity === 'info' && !guess);
  const listOf = (lines: (most: number) => Line[]): Part => ({ short: lines(MIN_ROWS), long: lines(MAX_ROWS) });
  const unread = listOf((most) => unreadSection(group, sources, columns, most).lines);
  const guesses = listOf((most) => guessSection(group, sources, columns, most));
  const drain = listOf((most) => drainSection(timeline, columns, most));
  const chart: Part = { short: [], long: timeline ? overviewChart(problems, timeline, columns) : [] };
  const title = timeline ? planTitle(timeline, columns) : [];
  const broken = alreadyBrokenSection(group, sources, columns);
  const notes = [
    ...decisiveAssumptions(context),
    ...startTimeLines(context),
    ...drainFlagLines(context),
    ...noteLines(infos, context, chart.long.length > 0),
  ];
  const { sections, grouped, whole } = layOutFindings(problems, leadsOf(problems, report, timeline), context, {
    reserved: reserved + notes.length + heightOf([title, broken]),
    parts: [unread, guesses, drain, chart],
  });
  const rest = [drain, chart, unread, guesses].map((part) => (whole.has(part) ? part.long : part.short));
  const findings = group.broken.some(({ severity }) => severity === 'error') ? [broken, ...sections] : [...sections, broken];
  const unheaded = unreadSection(group, sources, columns, whole.has(unread) ? MAX_ROWS : MIN_ROWS).grouped;
  return { sections: [title, ...findings, ...rest], notes, grouped: [...grouped, ...unheaded] };
}
