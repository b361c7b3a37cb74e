import { type Finding, UNREADABLE_RULES } from '../../model/finding.js';
import type { Report } from '../../model/report.js';
import type { Timeline } from '../../model/timeline.js';
import { attribute, markup } from '../text/escape.js';
import { escape } from '../../model/escape.js';
import { type Group, groupsOf, type OutageWithCauses, type ReportEntry } from '../findings/grouping.js';
import { groupSimilar } from '../findings/places.js';
import { cacheLocations, type Reporter, type Sources } from '../reporter.js';
import { describeOutage, describeFinding, withCount } from '../findings/description.js';
import { sentence } from '../sections/verdict.js';
import { formatOffset } from '../../model/offset.js';
import { trialSentences } from '../sections/trials.js';

/**
 * JUnit XML with a suite for each plan and cluster, and a case for each finding. Errors and warnings fail, notes pass, unreadable
 * documents are errors, and missing facts are skipped.
 */
export const junit: Reporter = (report, given) => {
  const sources = cacheLocations(given);
  const suites = groupsOf(report).map((group) => suite(group, report, sources));
  const sum = (count: keyof Counts) => suites.reduce((total, { counts }) => total + counts[count], 0);
  return `<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="premortem" tests="${sum('tests')}" failures="${sum('failures')}" errors="${sum('errors')}" skipped="${sum('skipped')}">
${suites.map(({ xml }) => xml).join('\n')}
</testsuites>
`;
};

interface Counts {
  readonly tests: number;
  readonly failures: number;
  readonly errors: number;
  readonly skipped: number;
}

function suite(group: Group, report: Report, sources: Sources): { readonly counts: Counts; readonly xml: string } {
  const { timeline, outages, unknown, broken, others } = group;
  const name = timeline ? `${timeline.plan} on ${timeline.cluster}` : 'premortem';
  const standalone = [...new Set(outages.flatMap(({ severeCauses }) => severeCauses)), ...broken, ...others, ...unknown];
  const entries = [...outages.map((outage) => ({ finding: outage.finding, outage })), ...standalone.map((finding) => ({ finding }))];
  const cases = [...entries.map((entry) => testCase(entry, timeline, name, sources)), ...assumedClusterCase(timeline, name)];
  const all =
    cases.length > 0 ? cases : [{ xml: `    <testcase classname="${attribute(name)}" name="nothing found"/>`, outcome: 'passed' }];
  const count = (wanted: string) => all.filter(({ outcome }) => outcome === wanted).length;
  const counts = { tests: all.length, failures: count('failure'), errors: count('error'), skipped: count('skipped') };
  return {
    counts,
    xml: `  <testsuite name="${attribute(name)}" tests="${counts.tests}" failures="${counts.failures}" errors="${counts.errors}" skipped="${counts.skipped}">
${all.map(({ xml }) => xml).join('\n')}
    <system-out>${markup([...trialSentences(report).map(escape), sentence(group, report)].join('\n'))}</system-out>
  </testsuite>`,
  };
}

/** A plan on an assumed cluster never has only passing cases. */
function assumedClusterCase(timeline: Timeline | undefined, suiteName: string): { readonly xml: string; readonly outcome: string }[] {
  if (!timeline?.assumed) return [];
  const outcome = timeline.assumed.isRequested ? 'skipped' : 'error';
  const result = `<${outcome} message="no cluster was given, so the plan was checked only for mistakes"/>`;
  return [{ outcome, xml: `    <testcase classname="${attribute(suiteName)}" name="the plan on its cluster">${result}</testcase>` }];
}

function testCase({ finding, outage }: ReportEntry, timeline: Timeline | undefined, suiteName: string, sources: Sources) {
  const { rule, severity, evidence, missing } = finding;
  const { file, line } = sources.locate(evidence[0].place);
  const { headline } = outage ? describeOutage(outage, timeline, false) : describeFinding(finding);
  const outcome =
    missing !== undefined ? 'skipped' : UNREADABLE_RULES.includes(rule) ? 'error' : severity === 'info' ? 'passed' : 'failure';
  const body = text(finding, outage, timeline, sources);
  const inner =
    outcome === 'passed'
      ? `<system-out>${markup(body)}</system-out>`
      : outcome === 'skipped'
        ? `<skipped message="${attribute(headline)}"/>`
        : `<${outcome} type="${attribute(severity)}" message="${attribute(headline)}">${markup(body)}</${outcome}>`;
  return {
    outcome,
    xml: `    <testcase classname="${attribute(`${suiteName}.${rule}`)}" name="${attribute(headline)}" file="${attribute(file)}" line="${line}">
      ${inner}
    </testcase>`,
  };
}

/** An outage as text: certainty, notes, causes with their locations, and fixes. */
function text(finding: Finding, outage: OutageWithCauses | undefined, timeline: Timeline | undefined, sources: Sources): string {
  const { headline, sure, notes, simulated = [], fixes } = outage ? describeOutage(outage, timeline, false) : describeFinding(finding);
  const where = (place: Finding['evidence'][0]['place']) => {
    const { file, line, column } = sources.locate(place);
    return `${file}:${line}:${column}`;
  };
  const chain = (finding.impacts ?? [])
    .flatMap((index) => timeline?.impacts[index]?.cause ?? [])
    .toSorted((a, b) => a.at - b.at)
    .map(
      ({ at, label, event, place, hazard }) =>
        `${where(place)}: ${formatOffset(at)} ${label ?? event}${hazard === undefined ? '' : ` [${hazard}]`}`,
    );
  const places = finding.evidence.map(({ place, label }) => `${where(place)}: ${label}`);
  const causes = (outage?.causes ?? []).map((cause) => `${where(cause.evidence[0].place)}: ${withCount(cause)} [${cause.rule}]`);
  return [
    escape(headline),
    ...(sure === undefined ? [] : [sure]),
    ...notes,
    ...groupSimilar([...new Set([...(chain.length > 0 ? chain : places), ...causes].map(escape))], (line) => line).map(({ one, more }) =>
      more === 0 ? one : `${one}, and ${more} more`,
    ),
    ...simulated,
    ...fixes.map((fix) => `fix: ${fix}`),
  ].join('\n');
}
