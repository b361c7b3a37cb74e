import { type ASTNode, Environment, ParseError, TypeError as CelTypeError } from '@marcbachmann/cel-js';
import { didYouMean } from '../../../source/nearest.js';
import { FUNCTIONS } from './functions.js';
import { inspect, type Problem, type RuleVariables } from './inspect.js';
import type { Relation } from '../relation.js';
import type { Syntax } from './syntax.js';

/** Parses and type-checks expressions over the rows that a rule binds. */
export interface Language {
  /** Returns the syntax tree or the first problem, with offsets relative to `text`. `wanted` lists the permitted result types. */
  readonly check: (
    text: string,
    scope: RuleVariables,
    wanted: readonly string[],
  ) => { readonly syntax: Syntax } | { readonly problem: Problem };
}

/**
 * Accepts the subset of CEL that `evaluate.ts` implements. cel-js only parses and type-checks, because its evaluator supports neither
 * unknown values nor a step limit.
 */
export function language(relations: readonly Relation[]): Language {
  const base = new Environment();
  for (const relation of relations) base.registerType(relation.name, typeOf(relation));
  for (const { signatures } of FUNCTIONS) for (const signature of signatures) base.registerFunction(signature, () => undefined);
  const environments = new Map<string, Environment>();
  return {
    check(text, scope, wanted) {
      const names = Object.entries(scope)
        .map(([name, relation]) => `${name}: ${relation.request ? JSON.stringify(typeOf(relation)) : relation.name}`)
        .join();
      const environment = environments.get(names) ?? base.clone();
      if (!environments.has(names)) {
        for (const [name, relation] of Object.entries(scope)) {
          const type = relation.request ? `resource_${name}` : relation.name;
          if (relation.request) environment.registerType(type, typeOf(relation));
          environment.registerVariable(name, type);
        }
        environments.set(names, environment);
      }
      const problemOfAll = (message: string) => ({ problem: { message, start: 0, end: text.length } });
      try {
        const parsed = environment.parse(text);
        const problem = inspect(parsed.ast, scope);
        if (problem) return { problem };
        const { valid, type, error } = parsed.check();
        // After a stack overflow, the checker returns an error without a summary.
        if (!valid && error?.summary === undefined) return problemOfAll(TOO_DEEP);
        if (!valid) return { problem: toProblem(error, text, scope) };
        if (wanted.includes(type!)) return { syntax: parsed.ast };
        return problemOfAll(`expected ${wanted.map(aType).join(' or ')}, but found ${aType(type!)}`);
      } catch (error) {
        if (error instanceof ParseError || error instanceof CelTypeError) return { problem: toProblem(error, text, scope) };
        // The parser has no depth limit of its own.
        if (error instanceof RangeError) return problemOfAll(TOO_DEEP);
        throw error;
      }
    },
  };
}

const typeOf = ({ fields }: Relation): { fields: Record<string, string> } => ({
  fields: Object.fromEntries(Object.entries(fields).map(([field, { type }]) => [field, type])),
});

const TOO_DEEP = 'the expression is nested too deeply';

/** Keyword operators from other languages, and their CEL equivalents. */
const OPERATORS: Readonly<Record<string, string>> = { and: '&&', or: '||', not: '!' };

const aType = (type: string): string => (type.startsWith('int') ? `an ${type}` : `a ${type}`);

function toProblem(error: ParseError | CelTypeError | undefined, text: string, scope: RuleVariables): Problem {
  const { start, end } = error?.range ?? { start: 0, end: text.length };
  return {
    message: reword(error, text, scope),
    start: Math.min(start, text.length),
    end: Math.min(Math.max(end, start + 1), Math.max(text.length, 1)),
  };
}

/** Keeps the messages of cel-js that are clear, and rewrites the others with a suggestion where possible. */
function reword(error: ParseError | CelTypeError | undefined, text: string, scope: RuleVariables): string {
  if (!error) return 'not a CEL expression';
  const summary = error.summary;
  const missing = /^No such key: (.+)$/.exec(summary)?.[1];
  if (missing !== undefined) {
    const node = error.node !== undefined && 'args' in error.node ? (error.node as ASTNode) : undefined;
    const relation = node?.op === '.' && node.args[0].op === 'id' ? scope[node.args[0].args] : undefined;
    return `${relation?.name ?? 'this'} has no field "${missing}"${relation ? didYouMean(missing, Object.keys(relation.fields)) : ''}`;
  }
  const overload = /^no such overload: (.+)$/.exec(summary)?.[1];
  if (overload !== undefined) return `incompatible types: ${overload}`;
  const call = /^found no matching overload for '(?:[\w<>, ]+\.)?(\w+)\((.*)\)'$/.exec(summary);
  if (call) {
    const known = FUNCTIONS.find(({ name }) => name === call[1]);
    return `${call[1]} does not take (${call[2]})${known ? `; it is ${known.signatures.join(' or ')}` : ''}`;
  }
  const limit = /^Exceeded max(\w+) \((\d+)\)$/.exec(summary);
  if (limit) return limit[1] === 'Depth' ? TOO_DEEP : `the expression is too long: more than ${limit[2]} parts`;
  if (text.trim() === '') return 'an expression is missing';
  if (summary.startsWith('Unexpected token: EOF')) return 'the expression ends too early';
  const operator = /^Unexpected character: ([=&|])$/.exec(summary)?.[1];
  if (operator !== undefined) return `unknown operator ${operator}; use ${operator}${operator}`;
  const word = text.slice(error.range?.start ?? 0, error.range?.end);
  if (Object.hasOwn(OPERATORS, word)) return `unknown operator ${word}; use ${OPERATORS[word]}`;
  return summary.charAt(0).toLowerCase() + summary.slice(1);
}
