/** The unknown facts on which a verdict depends, as conditions. */
import type { Finding } from '../../model/finding.js';
import { kindAndTarget, type Pivot, type Timeline } from '../../model/timeline.js';
import { list } from '../../model/list.js';

type Value = Pivot['values'][number];

/** Whether some values of a fact lead to an error, and others do not. */
export const changesVerdict = (values: Pivot['values']): boolean => values.some(({ error }) => error) && values.some(({ error }) => !error);

/** Says that a fact has none of its harmful values. Empty if all values are harmful, or none. */
function conditionOn({ fact, values, assumedClause, negation }: Pivot, isHarmful: (value: Value) => boolean): string[] {
  const harmful = values.filter(isHarmful);
  const harmless = values.filter((value) => !isHarmful(value));
  if (harmful.length === 0 || harmless.length === 0) return [];
  const either = (some: readonly Value[]): string => some.map(({ value }) => value).join(' or ');
  const excluding = negation ?? (assumedClause ? undefined : `${fact} is not`);
  // If most values are harmless, naming the others is shorter.
  if (excluding !== undefined && harmless.length > harmful.length) return [`${excluding} ${either(harmful)}`];
  return [assumedClause ? harmless.map(({ clause }) => clause).join(' or ') : `${fact} is ${either(harmless)}`];
}

function howToSettle({ fact, collect }: Pivot): string {
  const request = `To settle the condition, add this fact to the input: ${fact}.`;
  return collect === undefined ? request : `${request} (To find it: ${collect})`;
}

/** Adds to a warning about an outage the conditions without which that outage is an error. */
export function withConditions(finding: Finding, { impacts, pivots }: Timeline): Finding {
  if (finding.severity !== 'warning' || !finding.impacts || !finding.rule.startsWith('outage/')) return finding;
  const outages = new Set(finding.impacts.map((index) => kindAndTarget(impacts[index]!)));
  const isHarmful = ({ errors = [] }: Value): boolean => errors.some((key) => outages.has(key));
  const decisive = pivots.filter((pivot) => conditionOn(pivot, isHarmful).length > 0);
  if (decisive.length === 0) return finding;
  const conditions = decisive.flatMap((pivot) => conditionOn(pivot, isHarmful));
  const advice = [...decisive.map(howToSettle), finding.remediation ?? ''];
  return { ...finding, conditions, remediation: advice.join(' ').trim() };
}

/** What would clear all errors of a plan. A sample of the scenarios cannot show that. */
export function clearingCondition(findings: readonly Finding[], { pivots }: Timeline): string | undefined {
  if (findings.some(({ severity, rule }) => severity === 'error' && !rule.startsWith('outage/'))) return undefined;
  const conditions = pivots.flatMap((pivot) => (pivot.sampled ? [] : conditionOn(pivot, ({ error }) => error)));
  return conditions.length > 0 ? conditions.join(' or ') : undefined;
}

/** What a doubt or a condition leaves open, as a clause. */
export const describeDoubt = ({ conditions, message }: Finding): string =>
  conditions ? `the input does not show that ${list(conditions)}` : message;
