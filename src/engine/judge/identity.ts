import type { Bound } from './relation.js';
import type { Rule } from './rule/rule.js';
import type { Template } from './cel/template.js';

/**
 * Renders what identifies a match: the rule's `identity`, or its `say` if it has none. Phrases from relations and functions are
 * replaced by their identities, so rewording them does not affect custom rules either. It does not use up the rule's budget.
 */
export function identityTemplate(rule: Rule): Template {
  const template = rule.identity ?? rule.say;
  return (rows, budget) => {
    const stable = Object.entries(rows).map(([name, bound]) => [name, withIdentityValues(bound)] as const);
    return template(Object.fromEntries(stable), { ...budget, forIdentity: true });
  };
}

function withIdentityValues(bound: Bound): Bound {
  const { relation, row } = bound;
  return row.identity ? { relation, row: { ...row, values: { ...row.values, ...row.identity } } } : bound;
}
