import { verdictOfReport } from '../../engine/decision/verdict.js';
import type { Finding } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import { arrange, isAboutMistakes } from '../findings/arrangement.js';
import { type Group, groupsOf } from '../findings/grouping.js';
import { withReadableNames } from '../findings/readable-names.js';
import { cacheLocations, type Reporter } from '../reporter.js';
import { acceptanceBlock, lapseLines, wideEntryNotes } from '../sections/acceptances.js';
import { trialLines } from '../sections/trials.js';
import { overall, verdict } from '../sections/verdict.js';
import { heightOf } from '../summary/layout.js';
import { footer } from '../summary/notes.js';
import { summarizePlan, targetLines } from '../summary/plan.js';
import { joinSections, type Line, paint } from '../text/paint.js';
import { columnsOf } from '../text/wrap.js';
import { verbose } from './verbose.js';

/** The default report: the mistakes, or else the worst concern with its causes and its fix, the other concerns in short, and the verdict last. */
export const pretty: Reporter = (original, allSources, look) => {
  if (look.verbose) return verbose(original, allSources, look);
  const report: Report = withReadableNames(original);
  const sources = cacheLocations(allSources);
  const columns = columnsOf(look.columns);
  const groups = groupsOf(report);
  const trials = trialLines(report, columns);
  const wideEntries = wideEntryNotes(report, sources, columns, true);
  const block = acceptanceBlock(report, sources, columns, true);
  const withoutBlock = [...lapseLines(report, sources, columns), ...footer(report, sources, columns, false)];
  const withBlock = footer(report, sources, columns, true);
  // The next step after a mistake or a refusal is a fix, so the entries are printed only if there is room.
  const hasMistake = (group: Group): boolean => isAboutMistakes(arrange(report, group));
  const needsFix = block.length > 0 && (groups.some(hasMistake) || ['do-not-start', 'no-verdict'].includes(verdictOfReport(report).code));
  const plans = groups.map((group) => {
    const shared = block.length === 0 || needsFix ? [wideEntries, withoutBlock] : [wideEntries, block, withBlock];
    const verdictWith = (grouped: readonly Finding[]): Line[] => verdict(group, report, columns, grouped);
    const reserved = heightOf([...shared, verdictWith([])]) - 1;
    const plan = summarizePlan(group, report, { timeline: group.timeline, sources, look, columns }, reserved);
    return { ...plan, result: group.timeline || groups.length === 1 ? verdictWith(plan.grouped) : [] };
  });

  function sectionsWith(entries: readonly Line[]): Line[][] {
    const acceptances = [...wideEntries, ...entries];
    const end = entries.length === 0 ? withoutBlock : withBlock;
    if (plans.length === 1) {
      const { sections, notes, result } = plans[0]!;
      return [...sections, acceptances, [...notes, ...end], trials, result];
    }
    const grouped = plans.flatMap((plan) => plan.grouped);
    const body = plans.flatMap(({ sections, notes, result }) => [...sections, [...notes, ...result]]);
    return [...body, acceptances, end, trials, overall(groups, report, columns, grouped)];
  }

  const lines = joinSections(sectionsWith(block));
  const room = groups.reduce((sum, group) => sum + targetLines(arrange(report, group)), 0);
  return paint(needsFix && lines.length > room ? joinSections(sectionsWith([])) : lines, look.colour);
};
