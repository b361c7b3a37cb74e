/** Applies acceptances to findings, whatever their spelling: here they expire, lapse, yield to locks and take effect. */
import { uniqueBy } from '../../../model/collections.js';
import { type Concern, type Extent, REASON_PLACEHOLDER } from '../../../model/concern.js';
import { type ReportedFinding, placesOf, withClause } from '../../../model/finding.js';
import { firstOf } from '../../../model/list.js';
import { type Place, samePlace } from '../../../model/place.js';
import type { Suppressed } from '../../../model/suppression.js';
import { formatDowntime } from '../../../model/toleration.js';
import type { Findings } from '../../decision/decide.js';
import { OTHER_CONTENT } from '../concern-id.js';
import { type Acceptance, hasExpired, type AcceptanceReader, isSuppression } from './acceptance.js';
import { MAYBE_OUTDATED, mayBeOutdated } from './outdated.js';
import { type AcceptedBy, acceptedBy, reasonWithScenario } from '../../../model/decision.js';

export interface AcceptanceTerms {
  readonly today: string;
  readonly lockOf: (rule: string, file: string) => Place | undefined;
  readonly needsCleanVerdict: (finding: ReportedFinding) => boolean;
}

/** An acceptance that was meant for a finding, and what became of it. */
export interface Match extends Acceptance {
  readonly rule: string;
  readonly lapses: readonly string[];
  readonly lock: Place | undefined;
  /** Its bounds cover the finding, whatever the date, the threshold and the locks. */
  readonly isRelevant: boolean;
}

export interface Applied extends Findings {
  readonly matches: readonly Match[];
}

const UNBOUND = 'it is bound to no content';
const NO_REASON = `its reason is still ${REASON_PLACEHOLDER}`;

const ANY_HARM: Extent = { downtime: 'any', dataLoss: 'persistent' };

function matchOf(acceptance: Acceptance, finding: ReportedFinding, terms: AcceptanceTerms): Match {
  const { source, places = placesOf(finding) } = acceptance;
  const isPlaceholder = source.reason?.trim() === REASON_PLACEHOLDER;
  const isUnbound = isPlaceholder || acceptance.isUnbound === true;
  const lapses = [...(acceptance.lapses ?? [])];
  if (hasExpired(source, terms.today)) lapses.push(`it expired after ${source.until}`);
  if (isUnbound && terms.needsCleanVerdict(finding)) lapses.push(isPlaceholder ? NO_REASON : UNBOUND);
  const lock = places.map(({ file }) => terms.lockOf(finding.rule, file)).find(Boolean);
  return { ...acceptance, rule: finding.rule, lapses, lock, isUnbound, isRelevant: !acceptance.lapses?.length };
}

const applies = ({ lapses, lock }: Match): boolean => lapses.length === 0 && !lock;

/** An entry that another one has replaced needs no migration. */
function withMigrationHints(matches: readonly Match[]): readonly Match[] {
  if (matches.some(applies)) return matches;
  return matches.map((match) => {
    const { source, lapses } = match;
    return isSuppression(source) && mayBeOutdated(source, lapses) ? { ...match, lapses: [...lapses, MAYBE_OUTDATED] } : match;
  });
}

/** Separates what the acceptances cover from what stays open. */
export function applyAcceptances(all: readonly ReportedFinding[], read: AcceptanceReader, terms: AcceptanceTerms): Applied {
  const matchesOf = (finding: ReportedFinding): Match[] => read(finding).map((acceptance) => matchOf(acceptance, finding, terms));
  const found = all.map(matchesOf);
  const used = new Set(
    found
      .flat()
      .filter(applies)
      .map(({ source }) => source),
  );
  // An id that accepts one command has not lapsed for another command of the same program.
  const isOwn = ({ source, lapses }: Match): boolean => !lapses.includes(OTHER_CONTENT) || !used.has(source);
  const own = found.map((matches) => withMigrationHints(matches.filter(isOwn)));
  const results = all.map((finding, index) => applyTo(finding, own[index]!));
  return {
    findings: results.flatMap(({ findings }) => findings),
    suppressed: results.flatMap(({ suppressed }) => suppressed),
    matches: own.flat(),
  };
}

function applyTo(original: ReportedFinding, matches: readonly Match[]): Findings {
  if (matches.length === 0) return { findings: [original], suppressed: [] };
  const concerns = original.concerns?.map((concern) => withRemark(concern, matches));
  const finding = { ...original, ...(concerns && { concerns }) };
  const effective = matches.filter(applies);
  const ofPlaces = effective.filter(({ target }) => target === undefined);
  const ofTargets = effective.filter(({ target }) => target !== undefined);
  const { findings, suppressed } = acceptPlaces(finding, ofPlaces);
  if (findings.length === 0 || ofTargets.length === 0) return { findings, suppressed };
  const rest = acceptTargets(findings[0]!, ofTargets);
  return { findings: rest.findings, suppressed: [...suppressed, ...rest.suppressed] };
}

/** Notes on a concern what its acceptance grants and whether that is wider, or else the entry that has lapsed. */
function withRemark(concern: Concern, matches: readonly Match[]): Concern {
  const own = matches.filter(({ target }) => target === undefined || (concern.target ?? target) === target);
  const first = own.find(applies);
  if (!first) {
    const ended = own.filter(({ source, lapses }) => source.place && lapses.length > 0);
    const lapsed = ended.findLast(({ lapses }) => !lapses.includes(OTHER_CONTENT)) ?? ended.at(-1);
    return lapsed ? { ...concern, lapse: { place: lapsed.source.place!, why: lapsed.lapses.join('; ') } } : concern;
  }
  const wide = own.find((match) => applies(match) && match.source.place && match.excess);
  return {
    ...concern,
    ...(concern.predicted && { granted: concern.granted ?? first.grants?.(concern) ?? ANY_HARM }),
    ...(wide && { wideEntry: { place: wide.source.place!, excess: wide.excess! } }),
  };
}

/** A finding with several locations is split if only some are covered. */
function acceptPlaces(finding: ReportedFinding, matches: readonly Match[]): Findings {
  const matchAt = (place: Place): Match | undefined => matches.find(({ places }) => places?.includes(place) ?? true);
  const findings: ReportedFinding[] = [];
  const suppressed: Suppressed[] = [];
  for (const [match, places] of Map.groupBy(placesOf(finding), matchAt)) {
    const part = only(finding, places);
    if (match && isSuppression(match.source))
      suppressed.push({ finding: part, suppression: match.source, ...(match.isUnbound && { isUnbound: true }) });
    else findings.push(part);
  }
  return { findings, suppressed };
}

const MAX_NAMED = 3;

/** The downtime of a toleration is compared with the likely scenario, while a concern has that of the worst. */
function scenarioOf({ source, target }: Match, concerns: readonly Concern[]): Pick<AcceptedBy, 'likelyOnly'> {
  if (isSuppression(source) || typeof source.downtime !== 'number') return {};
  const worst = concerns.find((concern) => concern.target === target)?.needs?.downtime;
  if (typeof worst !== 'number' || worst <= source.downtime) return {};
  return { likelyOnly: { tolerated: formatDowntime(source.downtime), worst: formatDowntime(worst) } };
}

/** Marks the accepted targets. A finding without other targets is hidden or becomes a note, and keeps its fingerprint. */
function acceptTargets(finding: ReportedFinding, matches: readonly Match[]): Findings {
  const { severity, ruled = severity, concerns = [], subjects = [] } = finding;
  const added = matches.map((match) => ({
    target: match.target!,
    acceptance: { ...acceptedBy(match.source), ...scenarioOf(match, concerns) },
  }));
  const tolerated = uniqueBy([...(finding.tolerated ?? []), ...added], ({ target }) => target);
  const marked = { ...finding, tolerated };
  const accepted = new Set(tolerated.map(({ target }) => target));
  const { source } = matches[0]!;
  if ((finding.doubt ? subjects : concerns).some(({ target = finding.rule }) => !accepted.has(target))) {
    const names = firstOf([...new Set(added.map(({ target }) => target))], MAX_NAMED);
    return { findings: [withClause(marked, `${isSuppression(source) ? 'accepted' : 'tolerated'} only for ${names}`)], suppressed: [] };
  }
  const isUnbound = matches.some((match) => match.isUnbound);
  if (isSuppression(source))
    return { findings: [], suppressed: [{ finding: marked, suppression: source, ...(isUnbound && { isUnbound }) }] };
  const reasons = firstOf([...new Set(tolerated.map(({ acceptance }) => reasonWithScenario(acceptance)))], MAX_NAMED);
  return { findings: [{ ...withClause(marked, `tolerated: ${reasons}`), severity: 'info', ruled }], suppressed: [] };
}

/** Restricts a finding to some of its locations. */
function only(finding: ReportedFinding, places: readonly Place[]): ReportedFinding {
  if (finding.alike === undefined || places.length === finding.alike.length) return finding;
  const alike = finding.alike.filter(({ place }) => places.some((one) => samePlace(one, place)));
  const gone = finding.alike.filter((one) => !alike.includes(one));
  const [first] = alike;
  const left = finding.evidence.filter(({ place }) => !gone.some((one) => samePlace(one.place, place)));
  const primary = left.find(({ place }) => samePlace(place, first!.place)) ?? { place: first!.place, label: finding.evidence[0].label };
  const { count: _, alike: __, ...rest } = finding;
  const count = alike.reduce((sum, one) => sum + one.count, 0);
  return {
    ...rest,
    evidence: [primary, ...left.filter((one) => one !== primary)],
    ...(count > 1 && { count }),
    ...(alike.length > 1 && { alike }),
  };
}
