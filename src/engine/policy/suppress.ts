import { type Finding, placesOf, UNREADABLE_RULES } from '../../model/finding.js';
import { append } from '../../model/collections.js';
import { type Place, samePlace } from '../../model/place.js';
import { matches, type Suppressed, type Suppression } from '../../model/suppression.js';
import { identified } from '../../model/wording.js';
import { problem } from '../../input/read/explain/problem.js';
import type { Locate } from '../../source/source.js';

/** These findings mean that a document was not checked or a suppression does not work, so they cannot be hidden. */
const NEVER: readonly string[] = [...UNREADABLE_RULES, 'suppression/*'];

/** Whether a rule's findings are reported regardless of suppressions. */
export const isNeverHidden = (rule: string): boolean => NEVER.some((pattern) => matches(pattern, rule));

export interface SuppressionContext {
  readonly locate: Locate;
  /** The current date, such as `2026-11-24`. Without it, no suppression expires. */
  readonly today?: string;
  /** The lock that prevents suppressing a rule at a finding's location, if any. */
  readonly lockOf: (rule: string, file: string) => Place | undefined;
  /** Whether a configuration entry applies to a file. */
  readonly holdsFor: (suppression: Suppression, file: string) => boolean;
  /** Whether this run checked everything that a suppression could match. Only then can it be reported as unused. */
  readonly isFullyChecked: (suppression: Suppression) => boolean;
}

/**
 * Removes the findings whose primary location a suppression covers. A finding with several locations is split if only some are covered.
 * Suppressions that lack a reason, have expired, target a locked rule or match nothing are reported in `about`.
 */
export function suppress(
  findings: readonly Finding[],
  suppressions: readonly Suppression[],
  context: SuppressionContext,
): { readonly kept: readonly Finding[]; readonly suppressed: readonly Suppressed[]; readonly about: readonly Finding[] } {
  const about: Finding[] = [];
  const used = new Map<Suppression, Set<string>>();
  const refused = new Map<Suppression, Set<string>>();
  const note = (into: Map<Suppression, Set<string>>, one: Suppression, rule: string) =>
    into.set(one, (into.get(one) ?? new Set()).add(rule));
  const counting = suppressions.filter((one) => {
    const flaw = flawOf(one, context.today);
    if (flaw) about.push(flaw);
    return !flaw;
  });
  const suppressed: Suppressed[] = [];
  const kept: Finding[] = [];
  for (const finding of findings) {
    const candidates = isNeverHidden(finding.rule) ? [] : counting.filter((one) => selects(one, finding));
    if (candidates.length === 0) {
      kept.push(finding);
      continue;
    }
    const isInSources = (one: Suppression): boolean =>
      one.by === 'comment' && (finding.commentPlaces ?? []).some((place) => covers(one, place, context));
    const taken = new Map<Suppression, Place[]>();
    const left: Place[] = [];
    for (const place of placesOf(finding)) {
      const covering = candidates.filter((one) => covers(one, place, context) || isInSources(one));
      const lock = covering.length === 0 ? undefined : context.lockOf(finding.rule, place.file);
      if (lock) for (const one of covering) if (!refused.get(one)?.has(finding.rule)) about.push(locked(one, finding.rule, lock));
      for (const one of covering) note(lock ? refused : used, one, finding.rule);
      const [first] = lock ? [] : covering;
      if (first) append(taken, first, place);
      else left.push(place);
    }
    for (const [suppression, places] of taken) suppressed.push({ finding: only(finding, places), suppression });
    if (left.length > 0) kept.push(only(finding, left));
  }
  for (const one of counting) {
    const unmatched = one.rules.filter(
      (pattern) => ![used, refused].some((into) => [...(into.get(one) ?? [])].some((rule) => matches(pattern, rule))),
    );
    if (context.isFullyChecked(one)) about.push(...unmatched.map((rule) => unused(one, rule)));
  }
  return { kept, suppressed, about };
}

const selects = ({ rules, doubt }: Suppression, finding: Finding): boolean =>
  rules.some((rule) => matches(rule, finding.rule)) && (doubt === undefined || doubt === finding.doubtId);

function covers(one: Suppression, place: Place, { locate, holdsFor }: SuppressionContext): boolean {
  if (one.by === 'comment') return place.file === one.place.file && locate(place).line === one.line;
  return holdsFor(one, place.file);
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

function flawOf(one: Suppression, today: string | undefined): Finding | undefined {
  const { place, reason, until, owner, ticket } = one;
  const rules = one.rules.join(', ');
  if (reason === undefined || reason.trim() === '') {
    const message = identified(`the suppression of ${rules} has no reason, so it is ignored`, 'suppression-without-reason', rules);
    return problem('suppression/no-reason', place, message, 'add a reason after --', 'warning');
  }
  if (until === undefined || today === undefined || until >= today) return undefined;
  const text = `${rules} was accepted until ${until}${whose(one)}: ${reason}`;
  const message = identified(text, 'expired-suppression', rules, until, owner, ticket, reason);
  return problem('suppression/expired', place, message, 'expired', 'warning');
}

const whose = ({ owner, ticket }: Suppression): string => {
  const details = [owner, ticket].filter((word) => word !== undefined);
  return details.length === 0 ? '' : ` (${details.join(', ')})`;
};

function unused({ place }: Suppression, rule: string): Finding {
  const message = identified(`${rule} reports nothing here: this suppression is unused`, 'unused-suppression', rule);
  return problem('suppression/unused', place, message, 'remove it', 'warning');
}

function locked({ place }: Suppression, rule: string, lock: Place): Finding {
  const message = identified(`${rule} is locked and cannot be suppressed`, 'locked-rule', rule);
  return problem('suppression/locked', place, message, 'has no effect', 'error', [{ place: lock, label: 'locked here' }]);
}
