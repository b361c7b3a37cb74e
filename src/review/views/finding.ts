import { describeEffect, headlineIndices } from '../../advice/mitigations/effect.js';
import { adviceThenOthers } from '../../advice/mitigations/ranking.js';
import { escape } from '../../model/escape.js';
import { memoize } from '../../model/memoize.js';
import type { Finding } from '../../model/finding.js';
import type { Cause, Timeline } from '../../model/timeline.js';
import { arrange, type Cause as Mistake } from '../../report/findings/arrangement.js';
import { withReadableNames } from '../../report/findings/readable-names.js';
import { causeSection, describeCause } from '../../report/sections/mistakes.js';
import { frame } from '../../report/text/frame.js';
import { groupsOf, type OutageWithCauses } from '../../report/findings/grouping.js';
import { type Line, line } from '../../report/text/paint.js';
import { findingSection, outageWithoutFix } from '../../report/sections/outage.js';
import { describeOutage } from '../../report/findings/description.js';
import { formatOffset } from '../../model/offset.js';
import { hang, wrap } from '../../report/text/wrap.js';
import { describeCosts } from '../effects.js';
import { spokenFinding } from '../linear.js';
import { type FindingScreen, shown, type State } from '../state.js';
import { indexOf, type Subject } from '../subject.js';

/** The lines of a finding, and the line at which each link of its cause chain starts. */
export interface FindingText {
  readonly lines: readonly Line[];
  readonly links: readonly number[];
}

export function timelineOf({ report }: Subject, { plan, cluster }: Finding): Timeline | undefined {
  const { timelines } = report;
  return timelines.find((one) => one.plan === plan && one.cluster === cluster) ?? (timelines.length === 1 ? timelines[0] : undefined);
}

const outagesByFinding = memoize(({ report }: Subject) => {
  const found = new Map<Finding, OutageWithCauses>();
  for (const { outages } of groupsOf(report)) for (const one of outages) found.set(one.finding, one);
  return found;
});

/** A finding with its contributing findings, if it is a predicted outage. */
export const outageOf = (subject: Subject, finding: Finding): OutageWithCauses | undefined => outagesByFinding(subject).get(finding);

const causesByIndex = memoize(({ report: original }: Subject) => {
  const report = withReadableNames(original);
  const causes = groupsOf(report).flatMap((group) => arrange(report, group).causes);
  return new Map(
    causes.flatMap((cause) => [cause.original, ...cause.repeats].map((one) => [report.findings.indexOf(one), cause] as const)),
  );
});

/** The mistake that a finding reports, with its consequences and its repair. */
export const mistakeOf = (subject: Subject, index: number): Mistake | undefined => causesByIndex(subject).get(index);

/** The distinct events that lead to a finding, in chronological order. */
export function chainOf(subject: Subject, index: number): readonly Cause[] {
  const finding = subject.report.findings[index]!;
  const timeline = timelineOf(subject, finding);
  const links = (finding.impacts ?? []).flatMap((impact) => timeline?.impacts[impact]?.cause ?? []);
  const known = new Set<string>();
  return links
    .toSorted((a, b) => a.at - b.at)
    .filter(({ at, event, place }) => {
      const key = JSON.stringify([at, event, place.file, place.pointer]);
      return known.has(key) ? false : known.add(key);
    });
}

/** A width that disables wrapping, for screen readers. */
const ALOUD = 100_000;

function spokenMistake(mistake: Mistake): string[] {
  const { lead, consequences, advice, lines } = describeCause(mistake);
  return [...(consequences.length > 0 ? [lead] : []), ...consequences, ...advice, ...lines].map(escape);
}

/** The full text of a finding. `aloud` leaves out the carets, for screen readers. */
export function findingLines(state: State, { finding: name, link }: FindingScreen, aloud = false): FindingText {
  const subject = shown(state);
  const index = indexOf(subject, name);
  if (index < 0) return { lines: [line(''), line('  This finding no longer occurs.', 'bold')], links: [] };
  const finding = subject.report.findings[index]!;
  const timeline = timelineOf(subject, finding);
  const { sources } = subject;
  const columns = aloud ? ALOUD : Math.min(state.size.columns, 110);
  const own = outageOf(subject, finding);
  const mistake = mistakeOf(subject, index);
  function head(): Line[] {
    if (aloud)
      return [...spokenFinding(finding, own, timeline, subject), ...(mistake ? spokenMistake(mistake) : [])].map((text) => line(text));
    if (own) return outageWithoutFix(own, timeline, sources, state.look, columns);
    if (mistake) return causeSection(mistake, { sources, look: state.look, columns });
    return findingSection(finding, { marks: new Set() }, sources, state.look, columns);
  }
  const lines = [...head()];
  const links: number[] = [];
  const chain = chainOf(subject, index);
  if (chain.length > 0) {
    lines.push(line(''), line(`STEP BY STEP${link < 0 ? '' : '  (Tab: next cause and its source line)'}`, 'bold'));
    for (const [at, cause] of chain.entries()) {
      links.push(lines.length);
      lines.push(...linkLines(cause, at === link, finding, subject, state, columns));
    }
  }
  const fixes = [
    ...new Set([finding, ...(own?.causes ?? [])].flatMap(({ remediation }) => remediation?.trim().replace(/\s+/g, ' ') ?? [])),
  ];
  // Other findings already include their advice.
  if (fixes.length > 0 && own) {
    lines.push(line(''), line('WHAT TO DO', 'bold'));
    lines.push(...fixes.flatMap((text) => hang('  - ', text, columns, 4).map((row) => line(row))));
  }
  const helps = describeMitigations(finding, timeline);
  if (subject.search && own) lines.push(line(''), line('WHAT HELPS', 'bold'), line('  searching ...'));
  if (helps.length > 0) {
    lines.push(line(''), line(`WHAT HELPS${link < 0 ? '' : '  (w: try them)'}`, 'bold'));
    lines.push(...helps.flatMap((text) => hang('  - ', text, columns, 4).map((row) => line(row))));
  }
  if (finding.references.length > 0) {
    lines.push(
      line(''),
      line('SOURCES', 'bold'),
      ...finding.references.flatMap((url) => wrap(url, columns - 2).map((text) => line(`  ${text}`, 'dim'))),
    );
  }
  return { lines, links };
}

/** The certainty of a predicted outage, and notes on its headline. */
export function describeCertainty(subject: Subject, finding: Finding): string[] {
  const one = outageOf(subject, finding);
  if (!one) return [];
  const { sure, notes } = describeOutage(one, timelineOf(subject, finding), true);
  return [...(sure === undefined ? [] : [sure]), ...notes];
}

function linkLines(cause: Cause, open: boolean, finding: Finding, subject: Subject, { look }: State, columns: number): Line[] {
  const { at, event, place, hazard, label } = cause;
  const lead = `${open ? '>' : ' '} ${formatOffset(at).padStart(8)}  `;
  const words = hang(lead, `${event}${hazard === undefined ? '' : `  [${hazard}]`}`, columns, lead.length).map((text) =>
    line(text, open ? 'bold' : undefined),
  );
  if (!open) return words;
  const spot = {
    location: subject.sources.locate(place),
    severity: finding.severity,
    labels: label === undefined || label === event ? [] : [{ text: label, rules: [] }],
  };
  return [...words, ...frame([spot], subject.sources, look, columns - 4).map((one): Line => [{ text: '    ' }, ...one])];
}

/** The changes that reduce a finding's outage, as `lint` ranks them, each with its effect and costs. */
export const describeMitigations = (finding: Finding, timeline: Timeline | undefined): string[] =>
  (timeline ? adviceThenOthers(headlineIndices(finding, timeline), timeline) : []).map((effect) => {
    const { change, who, cost } = effect.mitigation;
    return `${change} (${who}): ${[describeEffect(effect), ...describeCosts(effect.mitigation), ...(cost === undefined ? [] : [cost])].join('; ')}`;
  });
