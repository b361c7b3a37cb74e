import { didYouMean } from '../../../source/nearest.js';
import { isBinary, type Syntax } from './syntax.js';
import { BUILT_IN, FUNCTIONS } from './functions.js';
import type { Relation } from '../relation.js';

/** An error in an expression. Offsets are in UTF-16 units, and `end` is exclusive. */
export interface Problem {
  readonly message: string;
  readonly start: number;
  readonly end: number;
}

/** The variables of an expression, each with its relation. */
export type RuleVariables = Readonly<Record<string, Relation>>;

export const MACROS = ['exists', 'all', 'exists_one', 'filter', 'map'] as const;

const NAMES = [...FUNCTIONS.map(({ name }) => name), ...Object.keys(BUILT_IN), ...MACROS, 'has'];

/** Finds the first unsupported construct or unknown name, and suggests a correction. */
export function inspect(node: Syntax, scope: RuleVariables, loops: readonly string[] = []): Problem | undefined {
  const at = (message: string, { start, end }: { start: number; end: number } = node): Problem => ({ message, start, end });
  const each = (nodes: readonly Syntax[], names = loops): Problem | undefined => {
    for (const child of nodes) {
      const problem = inspect(child, scope, names);
      if (problem) return problem;
    }
    return undefined;
  };
  if (node.op === '==' || node.op === '!=')
    return each(node.args) ?? checkEnum(node.args[0], node.args[1]) ?? checkEnum(node.args[1], node.args[0]);
  if (node.op === 'in' && node.args[1].op === 'list')
    return each(node.args) ?? node.args[1].args.map((item) => checkEnum(node.args[0], item)).find(Boolean);
  if (isBinary(node)) return each(node.args);
  switch (node.op) {
    case 'int':
      return undefined;
    case 'value':
      return ['string', 'bigint', 'number', 'boolean'].includes(typeof node.args)
        ? undefined
        : at(
            node.args === null
              ? 'null is not supported: use has(x.field) to test whether a value is known'
              : 'bytes and unsigned numbers are not supported',
          );
    case 'id':
      if (loops.includes(node.args) || Object.hasOwn(scope, node.args)) return undefined;
      return at(`unknown variable "${node.args}"${didYouMean(node.args, [...Object.keys(scope), ...loops])}`);
    case '.':
      return inspect(node.args[0], scope, loops);
    case 'call':
    case 'rcall':
      return inspectCall(node);
    case '!_':
    case '-_':
      return inspect(node.args, scope, loops);
    case 'list':
    case '?:':
    case '||':
    case '&&':
      return each(node.args);
    case '.?':
    case '[?]':
    case 'map':
      return at('unsupported syntax: use comparisons, && || ! ?:, in, lists, has() and the named functions');
  }

  function inspectCall(call: Extract<Syntax, { op: 'call' | 'rcall' }>): Problem | undefined {
    const [name, receiver, args] = call.op === 'call' ? [call.args[0], undefined, call.args[1]] : call.args;
    if (!NAMES.includes(name)) {
      const from = call.input.indexOf(name, receiver?.end ?? call.start);
      const hint =
        name === 'matches' ? ': regular expressions are not supported; use ==, startsWith, endsWith or contains' : didYouMean(name, NAMES);
      return at(`unknown function "${name}"${hint}`, { start: from, end: from + name.length });
    }
    if (name === 'has') return inspectHas(args);
    const macro = receiver !== undefined && (MACROS as readonly string[]).includes(name);
    if (macro) {
      const loop = args[0]?.op === 'id' ? args[0].args : undefined;
      return inspect(receiver, scope, loops) ?? each(args.slice(1), loop === undefined ? loops : [...loops, loop]);
    }
    const known = FUNCTIONS.find((one) => one.name === name)?.words;
    const first = args[0];
    if (known && first?.op === 'value' && typeof first.args === 'string' && !known.includes(first.args)) {
      return at(`${name} does not accept "${first.args}"${didYouMean(first.args, known)}`, first);
    }
    return (receiver && inspect(receiver, scope, loops)) ?? each(args);
  }

  function inspectHas(args: readonly Syntax[]): Problem | undefined {
    const [select] = args;
    if (select?.op !== '.' || select.args[0].op !== 'id' || !Object.hasOwn(scope, select.args[0].args)) {
      return select && select.op === '.' && select.args[0].op === 'id'
        ? inspect(select, scope, loops)
        : at('has() takes one field of a bound row: has(step.mode)');
    }
    const { name, fields } = scope[select.args[0].args]!;
    const field = select.args[1];
    return Object.hasOwn(fields, field)
      ? undefined
      : at(`${name} has no field "${field}"${didYouMean(field, Object.keys(fields))}`, select);
  }

  /** Rejects a comparison between an enumerated field and a string that is not one of its values. */
  function checkEnum(side: Syntax, literal: Syntax): Problem | undefined {
    if (literal.op !== 'value' || typeof literal.args !== 'string' || side.op !== '.' || side.args[0].op !== 'id') return undefined;
    const known = scope[side.args[0].args]?.fields[side.args[1]]?.words;
    if (!known || known.includes(literal.args)) return undefined;
    return at(`${side.args[1]} is never "${literal.args}": valid values are ${known.join(', ')}`, literal);
  }
}
