import { parseYaml } from '../../../source/yaml/parse.js';
import { language, type Language } from '../cel/expression.js';
import type { RuleText } from './load.js';
import { partsOf } from '../cel/condition.js';
import type { Condition, Prepared, PreparedRule, RuleTexts } from './prepared.js';
import { RELATIONS } from '../relations.js';
import { loadRule, problemOfFile, type RuleProblem } from './rule.js';
import type { Syntax } from '../cel/syntax.js';

/** The content of a valid `rule.yaml`. */
type Document = Omit<RuleTexts, 'expressions'> &
  Pick<PreparedRule, 'severity' | 'meaning' | 'confidence' | 'for'> & {
    readonly when?: string | null;
    readonly explains?: PreparedRule['explains'] | null;
    readonly fixFirst?: true | null;
  };

/** Validates and precompiles the built-in rules. The build embeds the result for `loadPrepared`. Invalid rules are returned as problems. */
export function prepare(texts: readonly RuleText[]): { readonly prepared: Prepared; readonly problems: readonly RuleProblem[] } {
  const checker = language(RELATIONS);
  const rules: PreparedRule[] = [];
  const lines: string[] = [];
  const problems: RuleProblem[] = [];
  for (const { id, file, text } of texts.toSorted((a, b) => (a.id < b.id ? -1 : 1))) {
    const expressions: Record<string, Syntax> = {};
    const recorder: Language = {
      check(expression, scope, wanted) {
        const result = checker.check(expression, scope, wanted);
        if ('syntax' in result) expressions[expression] = plain(result.syntax) as Syntax;
        return result;
      },
    };
    const loaded = loadRule(id, file, text, RELATIONS, recorder);
    if ('problems' in loaded) problems.push(...loaded.problems);
    else if (!loaded.rule.meaning) problems.push(problemOfFile(id, file, 'a bundled rule must declare its "meaning"'));
    // The rule is valid, so the cast is safe.
    else
      rules.push(packed(id, parseYaml(file, text).documents[0] as Document, expressions, (data) => lines.push(JSON.stringify(data)) - 1));
  }
  return { prepared: { rules, texts: lines.join('\n') }, problems };
}

/** `write` stores data as a line of `Prepared.texts` and returns its index. */
function packed(
  id: string,
  document: Document,
  expressions: Readonly<Record<string, Syntax>>,
  write: (data: unknown) => number,
): PreparedRule {
  const { severity, meaning, confidence, for: bindings, when, explains, fixFirst, ...texts } = document;
  const { [when ?? '']: condition, ...others } = expressions;
  const words: RuleTexts = { ...texts, expressions: others };
  return {
    id,
    severity,
    meaning,
    confidence,
    for: bindings,
    ...(explains && { explains }),
    ...(fixFirst && { fixFirst }),
    ...(condition && {
      when: write(partsOf(condition).map(({ syntax, ...part }): Condition => ({ ...part, syntax: JSON.stringify(syntax) }))),
    }),
    words: write(words),
  };
}

/** Strips a syntax tree down to operators and operands. Positions are only needed for error messages. */
function plain(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== 'object' || value === null) return value;
  const { op, args } = value as Syntax;
  if (typeof args === 'bigint') return { op: 'int', args: String(args) };
  return { op, args: plain(args) };
}
