import type { Finding } from '../../model/finding.js';
import type { Cause, Impact, Timeline } from '../../model/timeline.js';
import type { OutageWithCauses } from './grouping.js';
import { type Mark, type Spot, spotsOf } from '../text/mark.js';
import { asQuoted, type Sources } from '../reporter.js';
import { impactsOf } from './description.js';
import { list, plural } from '../../model/list.js';
import { formatOffset } from '../../model/offset.js';

const MAX_LOCATIONS = 16;

const MAX_WITH_SAME_LABEL = 3;

/** What earlier findings of the report have shown, to avoid repeating it. */
export interface Shown {
  readonly marks: Set<string>;
}

/** The locations of an outage that were not shown before, and a note on the omitted ones. */
export interface Places {
  readonly spots: readonly Spot[];
  readonly besides: readonly string[];
}

/** The relevant locations of an outage that are not in `shown`. Adds them to it. */
export function placesOf({ finding, causes }: OutageWithCauses, timeline: Timeline | undefined, shown: Shown, sources: Sources): Places {
  const marks = marksOf(finding, causes, impactsOf(finding, timeline), timeline, sources);
  const fresh = marks.filter((mark) => !identities(mark, sources).some((id) => shown.marks.has(id)));
  for (const id of fresh.flatMap((mark) => identities(mark, sources))) shown.marks.add(id);
  const repeated = [...new Set(marks.flatMap(({ rule }) => rule ?? []))].filter((rule) => !fresh.some((mark) => mark.rule === rule));
  const spots = folded(spotsOf(fresh, sources, timeline?.planFile));
  const kept = spots.length <= MAX_LOCATIONS ? spots : keep(spots);
  const besides = [
    ...(spots.length > kept.length ? [`and ${plural(spots.length - kept.length, 'more location')}`] : []),
    ...(repeated.length > 0 ? [`also caused by ${list(repeated.map((rule) => `[${rule}]`))}, shown above`] : []),
    ...(repeated.length === 0 && fresh.length === 0 && marks.length > 0 ? ['same causes as above'] : []),
  ];
  return { spots: kept, besides };
}

/** The locations of a finding that is not part of an outage. */
export function placesAlone(finding: Finding, sources: Sources): Places {
  const marks = finding.evidence.map((evidence): Mark => ({ ...evidence, severity: finding.severity, times: [] }));
  const unhelpful = finding.evidence.length === 1 && finding.evidence[0].label === finding.message;
  return {
    spots: folded(spotsOf(unhelpful ? marks.map((mark) => ({ ...mark, label: '' })) : marks, sources, undefined)).slice(0, MAX_LOCATIONS),
    besides: [],
  };
}

function marksOf(
  finding: Finding,
  causes: readonly Finding[],
  impacts: readonly Impact[],
  timeline: Timeline | undefined,
  sources: Sources,
): Mark[] {
  const { severity } = finding;
  const usual = linksAsAssumed([...impacts, ...causes.flatMap((cause) => impactsOf(cause, timeline))]);
  const chain = chainMarks(impacts, severity, usual);
  // An event after the end of the outage did not cause it.
  const over = Math.max(...impacts.flatMap(({ to, worst }) => [to ?? Infinity, worst.to ?? Infinity]));
  const linked = causes.flatMap((cause): Mark[] => {
    const [first] = cause.evidence;
    // Only a cause's own locations: its other evidence is already in this outage, or belongs to another.
    const own = cause.evidence.filter(({ label }) => label === first.label);
    const earlier = impactsOf(cause, timeline).filter(({ from }) => from < over);
    return [
      ...chainMarks(earlier, cause.severity, usual),
      ...own.map((evidence, i): Mark => ({ ...evidence, ...(i === 0 && { rule: cause.rule }), severity: cause.severity, times: [] })),
    ];
  });
  const pointed = new Set([...chain, ...linked].map((mark) => where(mark, sources)));
  const own = finding.evidence
    .map((evidence): Mark => ({ ...evidence, severity, times: [] }))
    .filter((mark) => !pointed.has(where(mark, sources)));
  return [...chain, ...linked, ...own];
}

/** Whether an impact occurs only if an assumption is wrong, so that its times come from a different scenario. */
const needsWrongAssumption = ({ certainty, worst, mild }: Impact): boolean =>
  certainty === 'possible' && worst.when !== undefined && mild !== true;

const causeKey = ({ place, label, event }: Cause): string => JSON.stringify([place.file, place.pointer, label ?? event]);

/** The cause chains of the scenario in which every assumption holds. */
const linksAsAssumed = (impacts: readonly Impact[]): ReadonlySet<string> =>
  new Set(impacts.flatMap((impact) => (needsWrongAssumption(impact) ? [] : impact.cause.map(causeKey))));

/**
 * Marks for the impacts' causes, in time order. A cause in `usual` keeps only its times from that scenario: in another scenario it is the
 * same event at a different time, not a repetition.
 */
function chainMarks(impacts: readonly Impact[], severity: Finding['severity'], usual: ReadonlySet<string>): Mark[] {
  return impacts
    .flatMap((impact) => (needsWrongAssumption(impact) ? impact.cause.filter((link) => !usual.has(causeKey(link))) : impact.cause))
    .sort((a, b) => a.at - b.at)
    .map((link) => ({
      place: link.place,
      label: link.label ?? link.event,
      ...(link.hazard !== undefined && { rule: link.hazard }),
      severity,
      times: [formatOffset(link.at)],
    }));
}

function where({ place }: Mark, sources: Sources): string {
  const { file, line, column, endLine, endColumn } = asQuoted(sources.locate(place));
  return JSON.stringify([file, line, column, endLine, endColumn]);
}

/** The keys by which a mark counts as already shown: its location with its label, or with its rule. */
function identities(mark: Mark, sources: Sources): string[] {
  const place = where(mark, sources);
  return [`${place} says ${mark.label}`, ...(mark.rule === undefined ? [] : [`${place} rule ${mark.rule}`])];
}

/** Truncates the locations, preferring those that name a rule. */
function keep(spots: readonly Spot[]): Spot[] {
  const named = spots.filter(({ labels }) => labels.some(({ rules }) => rules.length > 0));
  const chosen = new Set([...new Set([...named, ...spots])].slice(0, MAX_LOCATIONS));
  return spots.filter((spot) => chosen.has(spot));
}

/** Limits the locations in a file whose labels differ only in numbers, and counts the rest at the last one. */
function folded(spots: readonly Spot[]): Spot[] {
  const keyOf = ({ location, labels }: Spot) =>
    labels.length === 0 ? undefined : JSON.stringify([location.file, labels.map(({ text, says = text, rules }) => [says, rules])]);
  return groupSimilar(spots, keyOf).map(({ one, more }) =>
    more === 0 ? one : { ...one, labels: [...one.labels, { text: `and ${plural(more, 'more location')}`, rules: [] }] },
  );
}

/** Keeps the first of the items that differ only in numbers, and counts the rest at the last one. Items without text are all kept. */
export function groupSimilar<T extends object | string>(
  all: readonly T[],
  saysOf: (one: T) => string | undefined,
): { readonly one: T; readonly more: number }[] {
  const groups = Map.groupBy(all, (one) => saysOf(one)?.replace(/T\+[\dhms]+|\d[\d.:]*/g, '#'));
  groups.delete(undefined);
  const many = [...groups.values()].filter(({ length }) => length > MAX_WITH_SAME_LABEL);
  const left = new Set(many.flatMap((group) => group.slice(MAX_WITH_SAME_LABEL - 1)));
  const more = new Map(many.map((group) => [group[MAX_WITH_SAME_LABEL - 2]!, group.length - MAX_WITH_SAME_LABEL + 1]));
  return all.filter((one) => !left.has(one)).map((one) => ({ one, more: more.get(one) ?? 0 }));
}
