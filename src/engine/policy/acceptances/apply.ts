/** Applies acceptances to findings, whatever their spelling: here they expire, lapse, yield to locks and take effect. */
import { groupBy, uniqueBy } from '../../../model/collections.js';
import type { Concern } from '../../../model/concern.js';
import { type Finding, placesOf } from '../../../model/finding.js';
import { firstOf } from '../../../model/list.js';
import { type Place, samePlace } from '../../../model/place.js';
import type { Suppressed } from '../../../model/suppression.js';
import { identityText } from '../../../model/wording.js';
import type { Findings } from '../../decision/decide.js';
import { OTHER_CONTENT } from '../concern-id.js';
import { type Acceptance, hasExpired, type AcceptanceReader, isSuppression } from './acceptance.js';
import { acceptedBy } from '../../../model/decision.js';

export interface AcceptanceTerms {
  readonly today: string;
  readonly lockOf: (rule: string, file: string) => Place | undefined;
  readonly needsCleanVerdict: (finding: Finding) => boolean;
}

/** An acceptance that was meant for a finding, and what became of it. */
export interface Match extends Acceptance {
  readonly rule: string;
  readonly lapses: readonly string[];
  readonly lock: Place | undefined;
}

export interface Applied extends Findings {
  readonly matches: readonly Match[];
}

const UNBOUND = 'it is bound to no content, which does not satisfy review-first';

function matchOf(acceptance: Acceptance, finding: Finding, terms: AcceptanceTerms): Match {
  const { source, places = placesOf(finding), isUnbound } = acceptance;
  const lapses = [...(acceptance.lapses ?? [])];
  if (hasExpired(source, terms.today)) lapses.push(`it expired after ${source.until}`);
  if (isUnbound && terms.needsCleanVerdict(finding)) lapses.push(UNBOUND);
  const lock = places.map(({ file }) => terms.lockOf(finding.rule, file)).find(Boolean);
  return { ...acceptance, rule: finding.rule, lapses, lock };
}

const applies = ({ lapses, lock }: Match): boolean => lapses.length === 0 && !lock;

/** Separates what the acceptances cover from what stays open. */
export function applyAcceptances(all: readonly Finding[], read: AcceptanceReader, terms: AcceptanceTerms): Applied {
  const matchesOf = (finding: Finding): Match[] => read(finding).map((acceptance) => matchOf(acceptance, finding, terms));
  const found = all.map(matchesOf);
  const used = new Set(
    found
      .flat()
      .filter(applies)
      .map(({ source }) => source),
  );
  // An id that accepts one command has not lapsed for another command of the same program.
  const isOwn = ({ source, lapses }: Match): boolean => !lapses.includes(OTHER_CONTENT) || !used.has(source);
  const own = found.map((matches) => matches.filter(isOwn));
  const results = all.map((finding, index) => applyTo(finding, own[index]!));
  return {
    findings: results.flatMap(({ findings }) => findings),
    suppressed: results.flatMap(({ suppressed }) => suppressed),
    matches: own.flat(),
  };
}

function applyTo(original: Finding, matches: readonly Match[]): Findings {
  if (matches.length === 0) return { findings: [original], suppressed: [] };
  const finding = withRemarks(original, matches);
  const effective = matches.filter(applies);
  const ofPlaces = effective.filter(({ target }) => target === undefined);
  const ofTargets = effective.filter(({ target }) => target !== undefined);
  const { findings, suppressed } = acceptPlaces(finding, ofPlaces);
  if (findings.length === 0 || ofTargets.length === 0) return { findings, suppressed };
  const rest = acceptTargets(findings[0]!, ofTargets);
  return { findings: rest.findings, suppressed: [...suppressed, ...rest.suppressed] };
}

/** Notes on each concern the entry that has lapsed for it, or that is wider than it. */
function withRemarks(finding: Finding, matches: readonly Match[]): Finding {
  const concerns = finding.concerns?.map((concern): Concern => {
    const own = matches.filter(({ target, source }) => source.place && (target === undefined || (concern.target ?? target) === target));
    const wide = own.find((match) => applies(match) && match.isWide);
    if (wide) return { ...concern, wideEntry: wide.source.place! };
    const lapsed = own.some(applies) ? undefined : own.findLast(({ lapses }) => lapses.length > 0);
    return lapsed ? { ...concern, lapse: { place: lapsed.source.place!, why: lapsed.lapses.join('; ') } } : concern;
  });
  return { ...finding, ...(concerns && { concerns }) };
}

/** A finding with several locations is split if only some are covered. */
function acceptPlaces(finding: Finding, matches: readonly Match[]): Findings {
  const matchAt = (place: Place): Match | undefined => matches.find(({ places }) => places?.includes(place) ?? true);
  const findings: Finding[] = [];
  const suppressed: Suppressed[] = [];
  for (const [match, places] of groupBy(placesOf(finding), matchAt)) {
    const part = only(finding, places);
    if (match && isSuppression(match.source))
      suppressed.push({ finding: part, suppression: match.source, ...(match.isUnbound && { isUnbound: true }) });
    else findings.push(part);
  }
  return { findings, suppressed };
}

const MAX_NAMED = 3;

/** Marks the accepted targets. A finding without other targets is hidden or becomes a note, and keeps its fingerprint. */
function acceptTargets(finding: Finding, matches: readonly Match[]): Findings {
  const { severity, ruled = severity, message, concerns = [], subjects = [] } = finding;
  const added = matches.map((match) => ({ target: match.target!, acceptance: acceptedBy(match.source) }));
  const tolerated = uniqueBy([...(finding.tolerated ?? []), ...added], ({ target }) => target);
  const marked = { ...finding, identity: identityText(finding), tolerated };
  const accepted = new Set(tolerated.map(({ target }) => target));
  const { source } = matches[0]!;
  if ((finding.doubt ? subjects : concerns).some(({ target = finding.rule }) => !accepted.has(target))) {
    const names = firstOf([...new Set(added.map(({ target }) => target))], MAX_NAMED);
    return {
      findings: [{ ...marked, message: `${message}; ${isSuppression(source) ? 'accepted' : 'tolerated'} only for ${names}` }],
      suppressed: [],
    };
  }
  if (isSuppression(source)) return { findings: [], suppressed: [{ finding: marked, suppression: source }] };
  const reasons = firstOf([...new Set(tolerated.map(({ acceptance }) => acceptance.reason))], MAX_NAMED);
  return { findings: [{ ...marked, severity: 'info', ruled, message: `${message}; tolerated: ${reasons}` }], suppressed: [] };
}

/** Restricts a finding to some of its locations. */
function only(finding: Finding, places: readonly Place[]): Finding {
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
