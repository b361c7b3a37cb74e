/** The rules of a run, and the selection of `--only`. */
import { INPUT_RULES } from '../../../model/input-rules.js';
import { isManifestRule } from '../manifests/judge.js';
import type { Rule, RuleProblem } from './rule.js';
import { CommandError, quoted } from '../../../model/command-error.js';
import { matches } from '../../../model/suppression.js';
import { didYouMean } from '../../../source/nearest.js';

/** The loaded rules, and the problems of those that failed to load. */
export interface Ruleset {
  readonly rules: readonly Rule[];
  readonly problems: readonly RuleProblem[];
  /** The folder of each custom rule, by id. */
  readonly homes: ReadonlyMap<string, string>;
}

/** Every valid rule id, including input rules and rules that do not load. */
export const knownRuleIds = ({ rules, problems }: Pick<Ruleset, 'rules' | 'problems'>): string[] => [
  ...[...rules, ...INPUT_RULES].map(({ id }) => id),
  ...problems.map(({ rule }) => rule),
];

/** The rules that `only` selects. Throws a CommandError with a suggestion for an unknown id. A rule that failed to load is not unknown. */
export function selectRules(
  { rules, problems }: Pick<Ruleset, 'rules' | 'problems'>,
  only: readonly string[] | undefined,
): readonly Rule[] {
  if (only === undefined) return rules;
  const names = knownRuleIds({ rules, problems });
  for (const wanted of only) {
    if (!names.some((name) => matches(wanted, name))) {
      throw new CommandError(unknownRuleMessage(wanted, names), 'premortem rules lists them');
    }
  }
  return rules.filter(({ id }) => only.some((wanted) => matches(wanted, id)));
}

/** The rules to apply, and what a worker thread needs to load the same. */
export interface RuleSelection {
  readonly rules: readonly Rule[];
  readonly folders: readonly string[];
  readonly only: readonly string[] | undefined;
}

/** The selected rules that judge plans. Manifest rules are applied to a repository instead. */
export const planRules = (ruleset: Ruleset, only: readonly string[] | undefined): RuleSelection => ({
  rules: selectRules(ruleset, only).filter((rule) => !isManifestRule(rule)),
  folders: [...new Set(ruleset.homes.values())],
  only,
});

/** The message for an unknown rule, suggesting the area (`dns/*`) or the nearest id. */
export function unknownRuleMessage(pattern: string, rules: readonly string[]): string {
  const area = `${pattern.replace(/\/$/, '')}/`;
  const suggestion = rules.some((rule) => rule.startsWith(area)) ? `; did you mean "${area}*"?` : didYouMean(pattern, rules);
  return `there is no rule ${quoted(pattern)}${suggestion}`;
}
