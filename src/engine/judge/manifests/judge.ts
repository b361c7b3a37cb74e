/** Applies the rules that need no plan to the manifests of a cluster. */
import type { Finding } from '../../../model/finding.js';
import { memoize } from '../../../model/memoize.js';
import { MAX_STEPS } from '../cel/evaluate.js';
import type { Unknown } from '../cel/value.js';
import { collectInto, type Draft } from '../findings/drafts.js';
import { adviceOf } from '../findings/fitting-advice.js';
import { ruleErrorFindings, type RuleFailure } from '../findings/unknown.js';
import { join } from '../join.js';
import type { DeclaredCluster } from './cluster.js';
import type { Relation } from '../relation.js';
import type { Rule } from '../rule/rule.js';

export const isManifestRule = (rule: Rule): boolean => rule.for.every(({ relation }) => relation.declaredRows !== undefined);

/** The relations over manifests have no unknown fields, so a rule can only match, not match or fail. */
export function judgeManifests(rules: readonly Rule[], cluster: DeclaredCluster): Finding[] {
  const failures: RuleFailure[] = [];
  const rows = memoize((relation: Relation) => relation.declaredRows!(cluster).map((row) => ({ relation, row })));
  const findings = rules.filter(isManifestRule).flatMap((rule) => {
    const budget = { left: MAX_STEPS, inventory: cluster.inventory };
    const drafts = new Map<string, Draft>();
    const fail = ({ errors }: Pick<Unknown, 'errors'>, pointer: string): void => {
      const place = { file: rule.source?.file ?? `rules/${rule.id}/rule.yaml`, pointer };
      failures.push(...errors.map((text) => ({ rule: rule.id, text, place })));
    };
    join(rule.for, rule.when, rows, budget, (match) =>
      match.unknown ? fail(match.unknown, '/0/when') : collectInto(drafts, rule, match, budget, new Map(), fail),
    );
    if (budget.left < 0) fail({ errors: [`more than ${MAX_STEPS} steps`] }, '/0/when');
    return [...drafts.values()].map(
      ({ severity, confidence, message, identity, fixItems, evidence: [first, ...others] }): Finding => ({
        rule: rule.id,
        ...{ severity, confidence, message, identity },
        evidence: [first!, ...others],
        references: rule.sources,
        ...(adviceOf(rule, fixItems) !== '' && { remediation: adviceOf(rule, fixItems) }),
      }),
    );
  });
  return [...findings, ...ruleErrorFindings(failures, '', cluster.inventory.name).map(({ plan: _, ...finding }) => finding)];
}
