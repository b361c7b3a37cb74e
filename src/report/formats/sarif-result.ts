import { timelinesOf } from '../../engine/decision/doubt-scope.js';
import { describeEffect, headlineIndices } from '../../advice/mitigations/effect.js';
import { adviceThenOthers } from '../../advice/mitigations/ranking.js';
import { append } from '../../model/collections.js';
import { splitSheet } from '../../source/sheets.js';
import type { ArtifactLocation, Fix, Location, Message, PhysicalLocation, Result, ThreadFlow } from 'sarif';
import { isCountedSeparately, type ReportedFinding, isMoreSevere } from '../../model/finding.js';
import type { Place } from '../../model/place.js';
import { attributionJson } from '../findings/attribution-json.js';
import type { Report } from '../../model/report.js';
import type { Suppression } from '../../model/suppression.js';
import type { Cause, Impact, Timeline } from '../../model/timeline.js';
import { escape } from '../../model/escape.js';
import { editOf } from '../findings/text-fix.js';
import type { Replacement, Sources } from '../reporter.js';
import { during, describeOutage, describeFinding, headlineImpacts, withCount } from '../findings/description.js';
import { uriOf } from '../text/uri.js';
import { list } from '../../model/list.js';
import { endOf, interval, nounOf } from '../text/phrases.js';
import { formatOffset } from '../../model/offset.js';
import type { Location as SourceLocation } from '../../source/source.js';

/** Most different cause chains of one result, and related places. */
const FLOWS = 20;
const RELATED = 50;
/** Most changes of the text that are offered for one result. */
const FIXES = 5;

/** What relative paths are relative to. */
export const SRCROOT = '%SRCROOT%';

const LEVEL = { error: 'error', warning: 'warning', info: 'note' } as const;

/** A result for each finding, in the report's order, then one for each that is suppressed, with the word on which it is. */
export function resultsOf(
  report: Report,
  names: { readonly findings: readonly string[]; readonly suppressed: readonly string[] },
  ids: readonly string[],
  sources: Sources,
): Result[] {
  const { findings, suppressed } = report;
  const context = { report, ids, sources };
  const causes = new Map<number, ReportedFinding[]>();
  for (const finding of findings) for (const outage of finding.causeOf ?? []) append(causes, outage, finding);
  return [
    ...findings.map((finding, i) => result(finding, causes.get(i) ?? [], context, names.findings[i]!)),
    ...suppressed.map(({ finding, suppression }, i) => ({
      ...result(finding, [], context, names.suppressed[i]!),
      suppressions: [suppressionOf(suppression, sources)],
    })),
  ];
}

/** Section 3.35: an ignore comment is `inSource`, a configuration or baseline is `external`. */
function suppressionOf({ by, reason, until, owner, ticket, place }: Suppression, sources: Sources) {
  const details = Object.entries({ until, owner, ticket }).filter(([, value]) => value !== undefined);
  return {
    kind: by === 'comment' ? ('inSource' as const) : ('external' as const),
    status: 'accepted' as const,
    location: location(place, '', sources),
    ...(reason !== undefined && { justification: plain(reason) }),
    ...(details.length > 0 && { properties: Object.fromEntries(details.map(([name, value]) => [name, escape(value!)])) }),
  };
}

interface Context {
  readonly report: Report;
  readonly ids: readonly string[];
  readonly sources: Sources;
}

function result(
  finding: ReportedFinding,
  causes: readonly ReportedFinding[],
  { report, ids, sources }: Context,
  fingerprint: string,
): Result {
  const { findings, timelines } = report;
  const { rule, severity, confidence, plan, cluster, evidence, steps, count, missing, causeOf = [] } = finding;
  const timeline = timelines.find((one) => one.plan === plan && one.cluster === cluster);
  const isOutage = rule.startsWith('outage/');
  const severeCauses = causes.filter((cause) => isMoreSevere(cause.severity, severity) && isCountedSeparately(cause, findings));
  const {
    headline,
    sure,
    notes,
    simulated = [],
    fixes,
  } = isOutage ? describeOutage({ finding, causes, severeCauses }, timeline, false) : describeFinding(finding);
  const outages = [...new Set(causeOf.flatMap((outage) => findings[outage]?.message ?? []))];
  const [first, ...rest] = evidence;
  const flows = isOutage ? flowsOf(finding, timeline, sources) : [];
  const fixable = [...typoFixOf(finding, sources), ...mistakeFixOf(finding, timelines, sources), ...repairsOf(finding, timeline, sources)];
  const related = [
    ...rest.map(({ place, label }) => location(place, label, sources)),
    ...causes.map((cause) => location(cause.evidence[0].place, `${withCount(cause)} [${cause.rule}]`, sources)),
  ].slice(0, RELATED);
  return {
    ruleId: rule,
    ruleIndex: ids.indexOf(rule),
    // A missing fact is neither a failure nor a pass, so its level must be `none` (SARIF 2.1.0, section 3.27.9).
    ...(rule === 'input/unknown' ? { kind: 'open' as const, level: 'none' as const } : { level: LEVEL[severity] }),
    message: message(
      [
        `${headline}${during(finding, timelines)}`,
        ...(sure === undefined ? [] : [sure]),
        ...notes,
        ...(outages.length === 0 ? [] : [`a cause of: ${list(outages)}`]),
        ...(missing?.collect === undefined ? [] : [`collect it with: ${missing.collect}`]),
        ...simulated,
        ...fixes.map((text) => `fix: ${text}`),
      ].join('\n'),
    ),
    locations: [location(first.place, first.label === headline ? '' : first.label, sources)],
    ...(related.length > 0 && { relatedLocations: related.map((one, id) => ({ id, ...one })) }),
    ...(flows.length > 0 && { codeFlows: flows }),
    ...(fixable.length > 0 && { fixes: fixable }),
    // GitHub looks at primaryLocationLineHash alone (docs.github.com, "SARIF support for code scanning").
    partialFingerprints: { 'premortem/v1': fingerprint, primaryLocationLineHash: `${fingerprint}:1` },
    properties: {
      confidence,
      ...(plan !== undefined && { plan }),
      ...(cluster !== undefined && { cluster }),
      ...(steps !== undefined && steps.length > 0 && { steps }),
      ...(count !== undefined && { count }),
      ...(missing && { missing: missing.fact }),
      ...attributionJson(finding, report),
    },
  };
}

/** Where one word of the text is wrong and the right one is known: what to write in its place. */
function typoFixOf({ fix }: ReportedFinding, sources: Sources): Fix[] {
  const edit = fix && editOf(fix, sources);
  return fix === undefined || edit === undefined ? [] : [fixOf(fix.say, [edit])];
}

/** A fix is applied with one click, so a repair with a caveat has none. */
function mistakeFixOf(finding: ReportedFinding, timelines: readonly Timeline[], { repairs }: Sources): Fix[] {
  const { mistake } = finding;
  const [timeline] = timelinesOf(finding, timelines);
  const edits =
    mistake?.edits?.length && mistake.caveats.length === 0 && timeline
      ? (repairs?.(timeline.plan, timeline.cluster, mistake.key) ?? [])
      : [];
  return edits.length === 0 ? [] : [fixOf(mistake!.repair, edits)];
}

/** The simulated mitigations of an outage that can be written as edits of the input, most effective first. */
function repairsOf(finding: ReportedFinding, timeline: Timeline | undefined, { repairs }: Sources): Fix[] {
  if (!repairs || !timeline || !finding.rule.startsWith('outage/')) return [];
  return adviceThenOthers(headlineIndices(finding, timeline), timeline)
    .flatMap((effect) => {
      const { change, who, cost, fits } = effect.mitigation;
      const edits = repairs(timeline.plan, timeline.cluster, change);
      const notes = [
        `simulated: ${describeEffect(effect)}`,
        `done by ${who}`,
        ...(fits === false ? ['does not fit the window'] : []),
        ...(cost === undefined ? [] : [`but: ${cost}`]),
      ];
      return edits.length === 0 ? [] : [fixOf(`${change} (${notes.join('; ')})`, edits)];
    })
    .slice(0, FIXES);
}

/** Section 3.55: the edits by file. */
function fixOf(say: string, edits: readonly Replacement[]): Fix {
  return {
    description: message(say),
    artifactChanges: [...Map.groupBy(edits, ({ location }) => location.file)].map(([file, own]) => ({
      artifactLocation: artifact(file),
      replacements: own.map(({ location: { line, column, endLine, endColumn }, text }) => ({
        deletedRegion: { startLine: line, startColumn: column, endLine, endColumn },
        insertedContent: { text },
      })),
    })),
  };
}

/** The cause chains of the headline's impacts, without duplicates. */
function flowsOf(
  finding: ReportedFinding,
  timeline: Timeline | undefined,
  sources: Sources,
): { message: Message; threadFlows: ThreadFlow[] }[] {
  const chains = new Map<string, { impact: Impact; chain: readonly Cause[] }>();
  for (const impact of headlineImpacts(finding, timeline)) {
    const chain = impact.cause.toSorted((a, b) => a.at - b.at);
    const key = JSON.stringify(chain.map(({ at, event, place }) => [at, event, place]));
    if (chain.length > 0 && !chains.has(key)) chains.set(key, { impact, chain });
  }
  return [...chains.values()].slice(0, FLOWS).map(({ impact, chain }) => {
    const what = message(`${nounOf(impact)}, ${interval(impact.from, impact.to, endOf(impact))}`);
    return { message: what, threadFlows: [{ message: what, locations: chain.map((link, i) => step(link, i, sources)) }] };
  });
}

function step({ at, event, label, place, hazard }: Cause, index: number, sources: Sources) {
  const rule = hazard === undefined ? '' : ` [${hazard}]`;
  return {
    executionOrder: index + 1,
    importance: hazard === undefined ? ('important' as const) : ('essential' as const),
    location: location(place, `${formatOffset(at)} ${label ?? event}${rule}`, sources),
    properties: { seconds: at / 1000, event: escape(event), ...(hazard !== undefined && { hazard }) },
  };
}

/**
 * Escapes text for SARIF: control characters, braces, which start placeholders (section 3.11.5), and brackets that would form a link
 * (3.11.6).
 */
export function message(text: string): { text: string } {
  const lines = plain(text).replace(/[{}]/g, '$&$&');
  return { text: /\]\(/.test(lines) ? lines.replace(/[\\[\]]/g, '\\$&') : lines };
}

/** Text that is no message: what a viewer would obey is visible. */
const plain = (text: string): string => text.split('\n').map(escape).join('\n');

function location(place: Place, label: string, sources: Sources): Location {
  const { sheet } = splitSheet(place.file);
  return {
    physicalLocation: physical(place, sources),
    ...(sheet !== undefined && { logicalLocations: [{ name: sheet, kind: 'sheet' }] }),
    ...(label !== '' && { message: message(label) }),
  };
}

function artifact(file: string): ArtifactLocation {
  const uri = uriOf(splitSheet(file).path);
  return { uri, ...(!uri.startsWith('file:') && { uriBaseId: SRCROOT }) };
}

/** In characters. A longer line may be a whole dump. */
const MAX_SNIPPET = 1000;

function physical(place: Place, sources: Sources): PhysicalLocation {
  const location = sources.locate(place);
  const { file, line, column, endLine, endColumn } = location;
  const text = sources.line(file, line);
  if (location.inQuote) return upToLineEnd(location, text ?? '');
  const shown =
    text !== undefined && endLine === line && text.length >= endColumn - 1 && endColumn > column && endColumn - column <= MAX_SNIPPET;
  return {
    artifactLocation: artifact(file),
    region: {
      startLine: line,
      startColumn: column,
      endLine,
      endColumn: endLine === line ? Math.max(column, endColumn) : endColumn,
      ...(shown && { snippet: { text: escape(text.slice(column - 1, endColumn - 1)) } }),
    },
    ...(shown && text.length <= MAX_SNIPPET && { contextRegion: { startLine: line, snippet: { text: escape(text) } } }),
  };
}

/** A region without `endColumn` reaches to the end of its line, and so does not tell the length of a credential in it. */
function upToLineEnd({ file, line, column, endLine }: SourceLocation, text: string): PhysicalLocation {
  const shown = endLine === line && text.length <= MAX_SNIPPET;
  return {
    artifactLocation: artifact(file),
    region: { startLine: line, startColumn: column, endLine, ...(shown && { snippet: { text: escape(text.slice(column - 1)) } }) },
    ...(shown && { contextRegion: { startLine: line, snippet: { text: escape(text) } } }),
  };
}
