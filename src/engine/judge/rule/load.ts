import { compareText } from '../../../model/compare-text.js';
import { language } from '../cel/expression.js';
import { RELATIONS } from '../relations.js';
import { loadRule, problemOfFile, type Rule, type RuleProblem } from './rule.js';

/** A rule's source. `id` is its folder below `rules/`, and `file` is the path shown in errors. */
export interface RuleText {
  readonly id: string;
  readonly file: string;
  readonly text: string;
}

/**
 * Loads rules in the order of their ids. An invalid rule, or one whose id is already `taken`, is returned as problems and does not affect
 * the others. Never throws.
 */
export function loadRules(
  texts: readonly RuleText[],
  taken: readonly Rule[] = [],
): { readonly rules: readonly Rule[]; readonly problems: readonly RuleProblem[] } {
  const checker = language(RELATIONS);
  const rules: Rule[] = [];
  const problems: RuleProblem[] = [];
  const seen = new Map(taken.map(({ id }) => [id, 'the built-in rules']));
  for (const { id, file, text } of texts.toSorted((a, b) => compareText(a.id, b.id))) {
    const other = seen.get(id);
    if (other !== undefined) {
      problems.push(problemOfFile(id, file, `rule "${id}" is already defined in ${other}`));
      continue;
    }
    seen.set(id, file);
    const loaded = loadRule(id, file, text, RELATIONS, checker);
    if ('problems' in loaded) problems.push(...loaded.problems);
    else rules.push(loaded.rule);
  }
  return { rules, problems };
}
