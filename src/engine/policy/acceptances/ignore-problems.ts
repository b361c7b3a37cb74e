/** Reports the ignores that lack a reason, have expired, name a locked rule or apply to nothing. */
import { problem } from '../../../input/read/explain/problem.js';
import { uniqueBy } from '../../../model/collections.js';
import { type Finding, UNJUDGED, UNUSED_ENTRY } from '../../../model/finding.js';
import type { Place } from '../../../model/place.js';
import { type Suppression, matches } from '../../../model/suppression.js';
import { identified } from '../../../model/wording.js';
import { hasExpired } from './acceptance.js';
import { BUILT_IN_DRILL } from '../../../input/load/discovered-inputs.js';
import type { Match } from './apply.js';
import { hasReason } from './ignores.js';
import { MAYBE_OUTDATED, OUTDATED, OUTDATED_ENTRY } from './outdated.js';

/** An entry is unused only if the run `isFullyChecked` for it. */
export function ignoreProblems(
  entries: readonly Suppression[],
  all: readonly Match[],
  today: string,
  isFullyChecked: (entry: Suppression) => boolean,
): Finding[] {
  const bySource = Map.groupBy(all, ({ source }) => source);
  return entries.flatMap((entry) => {
    const flaw = flawOf(entry, today);
    if (!hasReason(entry)) return flaw!;
    const own = bySource.get(entry) ?? [];
    const refused = uniqueBy(
      own.filter(({ lock }) => lock),
      ({ rule }) => rule,
    );
    const unmatched = entry.rules.filter((pattern) => !own.some(({ rule, isRelevant }) => isRelevant && matches(pattern, rule)));
    const idle = isFullyChecked(entry) || own.some(({ lapses }) => lapses.includes(OUTDATED)) ? unmatched : [];
    return [
      ...(flaw ? [flaw] : refused.map(({ rule, lock }) => locked(entry, rule, lock!))),
      ...idle.map((rule) => unused(entry, rule, own)),
    ];
  });
}

function flawOf(one: Suppression, today: string): Finding | undefined {
  const { place, reason, until, owner, ticket } = one;
  const rules = one.rules.join(', ');
  if (!hasReason(one)) {
    const message = identified(`the suppression of ${rules} has no reason, so it is ignored`, 'suppression-without-reason', rules);
    return problem('suppression/no-reason', place, message, 'add a reason after --', 'warning');
  }
  if (!hasExpired(one, today)) return undefined;
  const text = `${rules} was accepted until ${until}${whose(one)}: ${reason}`;
  const message = identified(text, 'expired-suppression', rules, until, owner, ticket, reason);
  return problem('suppression/expired', place, message, 'expired', 'warning');
}

const whose = ({ owner, ticket }: Suppression): string => {
  const details = [owner, ticket].filter((word) => word !== undefined);
  return details.length === 0 ? '' : ` (${details.join(', ')})`;
};

/** Only the check of a pull request needs such an entry. Other runs cannot tell whether it has been merged, so they give a note. */
const isForChange = ({ plan }: Suppression, rule: string): boolean => rule === UNJUDGED || plan?.startsWith(BUILT_IN_DRILL) === true;

const awaitsMigration = ({ lapses }: Match): boolean => lapses.includes(OUTDATED) || lapses.includes(MAYBE_OUTDATED);

/** An entry that may be outdated is not called unused, because `fix` would remove it with its reason. */
function unused(entry: Suppression, rule: string, own: readonly Match[]): Finding {
  const ofRule = own.filter((match) => matches(rule, match.rule));
  const outdated = ofRule.find(awaitsMigration);
  const lapse = (outdated ?? ofRule[0])?.lapses.join('; ');
  const why = lapse === undefined ? `${rule} reports nothing here` : `${rule} is not accepted here, because ${lapse}`;
  if (outdated) return problem(OUTDATED_ENTRY, entry.place, identified(why, 'suppression/outdated', rule), 'accepts nothing', 'warning');
  const message = identified(`${why}: this suppression is unused`, 'unused-suppression', rule);
  if (!isForChange(entry, rule)) return problem(UNUSED_ENTRY, entry.place, message, 'remove it', 'warning');
  return problem(UNUSED_ENTRY, entry.place, message, 'remove it once its pull request is merged, or its drill is no longer run', 'info');
}

function locked({ place }: Suppression, rule: string, lock: Place): Finding {
  const message = identified(`${rule} is locked and cannot be suppressed`, 'locked-rule', rule);
  return problem('suppression/locked', place, message, 'has no effect', 'error', [{ place: lock, label: 'locked here' }]);
}
