import { type Finding, UNUSED_ENTRY } from '../../model/finding.js';
import { uniqueBy } from '../../model/collections.js';
import { type Place, placeKey } from '../../model/place.js';
import { matches, type Suppression } from '../../model/suppression.js';
import { problem } from '../../input/read/explain/problem.js';
import { quoted } from '../../model/command-error.js';
import { unknownRuleMessage } from '../judge/rule/ruleset.js';
import type { Entry, Lock, Settings } from './settings.js';
import { formatAllowance } from '../../model/toleration.js';
import { identified } from '../../model/wording.js';
import { type CommandRow, describeSubject } from '../../model/command-row.js';
import type { RunbookReading } from '../../model/reading.js';

/** Reports each unknown rule in a configuration once, because a typo would otherwise have no visible effect. */
export function unknownRulesInConfig(all: readonly Settings[], rules: readonly string[]): Finding[] {
  const named = all.flatMap((settings): { readonly rule: string; readonly place: Place }[] => [
    ...settings.disable.map(({ value, place }) => ({ rule: value, place })),
    ...settings.severity.map(({ value, place }) => ({ rule: value.rule, place })),
    ...settings.ignores.map(({ rules: [rule], place }) => ({ rule: rule!, place })),
    ...settings.locked.map(({ value, place }) => ({ rule: value.rule, place })),
  ]);
  return unique(
    named
      .filter(({ rule }) => !exists(rule, rules))
      .map(({ rule, place }) => problem('input/reference', place, unknownRuleMessage(rule, rules), 'no such rule')),
  );
}

/** Reports `overrides` patterns that match no document. */
export const unusedOverrides = (entries: readonly Entry[]): Finding[] =>
  entries.map(({ value, place }) => ({
    ...problem('input/reference', place, `overrides for ${quoted(value)} match no document`, 'matches nothing'),
    severity: 'warning',
  }));

/** Reports the rows of `commands` that no runbook has used. */
export function unusedRows(rows: readonly CommandRow[], readings: readonly RunbookReading[]): Finding[] {
  const used = new Set(readings.flatMap((reading) => reading.rows.map(({ row }) => placeKey(row.place))));
  const unused = rows.filter(({ place }) => !used.has(placeKey(place)));
  return unique(
    unused.map((row) => {
      const message = identified(
        `the row for ${describeSubject(row)} describes no unknown work of any runbook`,
        'commands/unused',
        row.subject,
      );
      return problem(UNUSED_ENTRY, row.place, message, 'correct or remove it', 'warning');
    }),
  );
}

export const unknownRulesInComments = (comments: readonly Suppression[], rules: readonly string[]): Finding[] =>
  comments.flatMap(({ rules: named, place }) =>
    named
      .filter((rule) => !exists(rule, rules))
      .map((rule) => problem('suppression/malformed', place, unknownRuleMessage(rule, rules), 'no such rule')),
  );

/** Reports settings that would disable or downgrade a locked rule, because they have no effect. */
export function lockViolations(all: readonly Settings[]): Finding[] {
  const found = all.flatMap(({ disable, severity, locked }) => {
    const over = (rule: string, place: Place, free: (lock: Lock) => boolean) =>
      locked.flatMap((lock) => (matches(lock.value.rule, rule) && !free(lock.value) ? [{ rule, place, by: lock.place }] : []));
    return [
      ...disable.flatMap(({ value, place }) => over(value, place, () => false)),
      ...severity.flatMap(({ value, place }) =>
        over(value.rule, place, ({ builtOn }) => value.severity === 'error' || builtOn.has(place.file)),
      ),
    ];
  });
  const violation = ({ rule, place, by }: (typeof found)[number]): Finding => {
    const message = `${rule} is locked: it cannot be disabled or downgraded here`;
    return problem('suppression/locked', place, message, 'has no effect', 'error', [{ place: by, label: 'locked here' }]);
  };
  return unique(found.map(violation));
}

const exists = (pattern: string, rules: readonly string[]): boolean => rules.some((rule) => matches(pattern, rule));

const unique = (findings: readonly Finding[]): Finding[] =>
  uniqueBy(findings, (one) => JSON.stringify([one.rule, one.message, one.evidence[0].place]));

export function expiredTolerations(all: readonly Settings[], today: string): Finding[] {
  const expired = all.flatMap(({ tolerations }) => tolerations.filter(({ until = today }) => until < today));
  return uniqueBy(expired, ({ place }) => JSON.stringify(place)).map((one) => {
    const { until, reason, place } = one;
    const message = identified(`${formatAllowance(one)} was tolerated until ${until}: ${reason}`, 'toleration/expired', reason);
    return problem('suppression/expired', place!, message, 'expired', 'warning');
  });
}
