import { isCountedSeparately, type ReportedFinding } from '../../model/finding.js';
import { hasDiff, isDerived, isMistake, type Mistake } from '../../model/mistake.js';
import type { Report } from '../../model/report.js';
import { escape, inert } from '../../model/escape.js';
import { type Reporter, type Sources, suggestedCommand } from '../reporter.js';
import { during, withCount } from '../findings/description.js';
import { list, plural } from '../../model/list.js';
import { groupsOf } from '../findings/grouping.js';
import { itemRank, type OpenItem, openItems } from '../findings/items.js';
import { briefVerdict, sentence } from '../sections/verdict.js';
import { trialSentences } from '../sections/trials.js';

/** A mistake is followed by its repetitions, and then by the harms that it causes. */
function findingsOf(item: OpenItem): readonly ReportedFinding[] {
  if (item.kind !== 'mistake') return item.findings;
  const { original, repeats, consequences } = item.cause;
  return [original, ...repeats, ...consequences.map(({ finding }) => finding)];
}

/** The open items of all plans, and then the causes and notes in the order of the report. */
function worstFirst(report: Report, sources: Sources): ReportedFinding[] {
  const items = groupsOf(report).flatMap((group) => openItems(report, group, sources));
  const leading = items.toSorted((a, b) => itemRank(b) - itemRank(a)).flatMap(findingsOf);
  const reported = new Set(report.findings);
  return [...new Set([...leading.filter((finding) => reported.has(finding)), ...reported])];
}

/** Without the arguments of the run, the command would edit other files. */
function repairOf(mistake: Mistake, sources: Sources): string {
  const { repair, caveats, place } = mistake;
  const isWritable = hasDiff(mistake) && place.file !== '<stdin>' && sources.withArguments !== undefined;
  const command = isWritable ? ` (run: ${suggestedCommand('fix --write', sources)})` : '';
  return `; fix: ${[repair, ...caveats].join('. ')}${command}`;
}

function lineOf(finding: ReportedFinding, { findings, timelines }: Report, sources: Sources): string {
  const { rule, severity, evidence, causeOf = [] } = finding;
  const { file, line, column } = sources.locate(isMistake(finding) ? finding.mistake!.place : evidence[0].place);
  const label = isCountedSeparately(finding, findings) || isDerived(finding) ? severity : 'cause';
  const outages = [...new Set(causeOf.flatMap((outage) => findings[outage]?.rule ?? []))];
  const of = outages.length === 0 ? '' : ` (a cause of ${list(outages)})`;
  const repair = isMistake(finding) ? repairOf(finding.mistake!, sources) : '';
  return `${file}:${line}:${column}: ${label} ${withCount(finding)}${of}${during(finding, timelines)}${repair} [${rule}]`;
}

/**
 * One line per finding, `file:line:column: severity message [rule]`, the worst first, and a summary. A mistake also has its repair. A cause
 * that does not count separately shows `cause` instead of a severity.
 */
export const concise: Reporter = (report, sources) => {
  const shown = worstFirst(report, sources).filter(({ sameCauseAs }) => sameCauseAs === undefined);
  const lines = shown.map((finding) => lineOf(finding, report, sources));
  const last = report.readiness ? sentence(groupsOf(report)[0]!, report) : `${counts(report.summary)}; ${briefVerdict(report)}`;
  return [...lines, ...trialSentences(report), last].map((text) => `${inert(escape(text))}\n`).join('');
};

function counts({ error, warning, info, causes, suppressed, rules }: Report['summary']): string {
  const found = [
    plural(error, 'error'),
    plural(warning, 'warning'),
    `${info} info`,
    causes === 0 ? '0 causes' : `${plural(causes, 'cause')} of these`,
    `${suppressed} suppressed`,
  ].join(', ');
  return `${found}; ${plural(rules.decided, 'rule')} checked, ${rules.unknown} unknown`;
}
