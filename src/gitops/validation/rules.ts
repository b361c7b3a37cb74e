/**
 * Evaluates the CEL rules of a custom resource (`x-kubernetes-validations`). cel-js only parses, because its evaluator has no step limit
 * and matches patterns by backtracking. A rule that needs anything else than what is implemented here is undecided, and passes.
 */
import { containsUnknown, UNKNOWN } from '../../kubernetes/admission/field.js';
import { type ASTNode, Environment } from '@marcbachmann/cel-js';
import { lazy, memoizeRecent } from '../../model/memoize.js';
import { fieldOf, isEqual, isRecord, recordsOf, textAt, unlessThrows } from '../../model/values.js';
import { goPattern } from './constraints.js';
import type { Schema } from './schema.js';

/** For one rule and value. The project's own limit. */
const MAX_STEPS = 100_000;

interface ValidationScope {
  readonly variables: ReadonlyMap<string, unknown>;
  readonly budget: { left: number };
}

const environment = lazy(() => new Environment({ unlistedVariablesAreDyn: true, enableOptionalTypes: true }));

const parse = memoizeRecent((rule): ASTNode | false => unlessThrows(() => environment().parse(rule).ast) ?? false, 5000);

/** The messages of the rules that are false. A rule about `oldSelf` applies only to an update. */
export function violatedRules(self: unknown, oldSelf: unknown, schema: Schema): string[] {
  return recordsOf(schema['x-kubernetes-validations']).flatMap((entry) => {
    const rule = textAt(entry, 'rule') ?? '';
    const isApplied = entry.optionalOldSelf !== true && (oldSelf !== undefined || !rule.includes('oldSelf'));
    const syntax = isApplied && parse(rule);
    const scope = { variables: new Map(Object.entries({ self, oldSelf })), budget: { left: MAX_STEPS } };
    return syntax && evaluate(syntax, scope) === false ? [(textAt(entry, 'message') ?? rule).replace(/\s+/g, ' ').trim()] : [];
  });
}

/** Kubernetes escapes reserved words and punctuation in the names of fields. */
const ESCAPES: Readonly<Record<string, string>> = { underscores: '__', dot: '.', dash: '-', slash: '/' };
const select = (owner: unknown, name: string): unknown =>
  fieldOf(
    owner,
    name.replace(/__([a-z]+)__/g, (_, word: string) => (fieldOf(ESCAPES, word) as string | undefined) ?? word),
  );

function evaluate(node: ASTNode, scope: ValidationScope): unknown {
  if (--scope.budget.left < 0) return UNKNOWN;
  const of = (operand: ASTNode): unknown => evaluate(operand, scope);
  if (node.op === 'value') return typeof node.args === 'bigint' ? Number(node.args) : typeof node.args === 'object' ? UNKNOWN : node.args;
  if (node.op === 'id') return scope.variables.get(node.args) ?? UNKNOWN;
  if (node.op === '.') return select(of(node.args[0]), node.args[1]) ?? UNKNOWN;
  if (node.op === 'list') return node.args.map(of);
  if (node.op === '!_')
    return branch(
      of(node.args),
      () => false,
      () => true,
    );
  if (node.op === '?:')
    return branch(
      of(node.args[0]),
      () => of(node.args[1]),
      () => of(node.args[2]),
    );
  if (node.op === '&&' || node.op === '||') return combine(node.args.map(of), node.op === '||');
  if (node.op === 'call') return call(node.args[0], node.args[1], scope);
  if (node.op === 'rcall') return call(node.args[0], [node.args[1], ...node.args[2]], scope);
  return node.op === '-_' || node.op === 'map' || node.op === '.?' ? UNKNOWN : operate(node.op, of(node.args[0]), of(node.args[1]));
}

const branch = (test: unknown, then: () => unknown, otherwise: () => unknown): unknown =>
  test === true ? then() : test === false ? otherwise() : UNKNOWN;

/** The dominant value decides, even if other operands are undecided. */
const combine = (values: readonly unknown[], dominant: boolean): unknown =>
  values.includes(dominant) ? dominant : values.every((value) => value === !dominant) ? !dominant : UNKNOWN;

/** Sets and maps that are written as lists are equal in any order, and durations and times in any spelling. */
function equals(left: unknown, right: unknown): unknown {
  if (containsUnknown([left, right])) return UNKNOWN;
  if (isEqual(left, right)) return true;
  return [left, right].every((value) => typeof value === 'object' || (typeof value === 'string' && /^\d.*[a-zZ]$|^\d{4}-/.test(value)))
    ? UNKNOWN
    : false;
}

function operate(operator: string, left: unknown, right: unknown): unknown {
  if (operator === '==') return equals(left, right);
  if (operator === '!=')
    return branch(
      equals(left, right),
      () => false,
      () => true,
    );
  if (operator === 'in' && Array.isArray(right))
    return combine(
      right.map((item) => equals(left, item)),
      true,
    );
  if (operator === 'in' && isRecord(right) && typeof left === 'string') return Object.hasOwn(right, left);
  if (operator === '[]')
    return (
      (Array.isArray(left) && typeof right === 'number' ? left[right] : typeof right === 'string' ? fieldOf(left, right) : undefined) ??
      UNKNOWN
    );
  if (typeof left !== 'number' || typeof right !== 'number') return UNKNOWN;
  const results = {
    '<': left < right,
    '<=': left <= right,
    '>': left > right,
    '>=': left >= right,
    '+': left + right,
    '-': left - right,
    '*': left * right,
  };
  return fieldOf(results, operator) ?? UNKNOWN;
}

function call(name: string, [first, ...others]: readonly ASTNode[], scope: ValidationScope): unknown {
  if (!first) return UNKNOWN;
  if (name === 'has') {
    const owner = first.op === '.' && evaluate(first.args[0], scope);
    return first.op === '.' && isRecord(owner) ? select(owner, first.args[1]) !== undefined : UNKNOWN;
  }
  const subject = evaluate(first, scope);
  const items = Array.isArray(subject) ? subject : isRecord(subject) ? Object.keys(subject) : undefined;
  const [variable, body] = others;
  if (items && variable?.op === 'id' && body && others.length === 2) return comprehend(name, items, variable.args, body, scope);
  if (name === 'size') return (typeof subject === 'string' ? Array.from(subject) : items)?.length ?? UNKNOWN;
  const argument = others.length === 1 && evaluate(variable!, scope);
  if (typeof subject !== 'string' || typeof argument !== 'string') return UNKNOWN;
  if (name === 'startsWith' || name === 'endsWith') return subject[name](argument);
  if (name === 'contains') return subject.includes(argument);
  return unlessThrows(() => (name === 'matches' ? goPattern(argument).test(subject) : UNKNOWN)) ?? UNKNOWN;
}

function comprehend(
  name: string,
  items: readonly unknown[],
  variable: string,
  body: ASTNode,
  { variables, budget }: ValidationScope,
): unknown {
  if (items.length > budget.left) return UNKNOWN;
  const results = items.map((item) => evaluate(body, { variables: new Map(variables).set(variable, item), budget }));
  if (name === 'all' || name === 'exists') return combine(results, name === 'exists');
  if (name === 'map') return results.some((result) => typeof result === 'object') ? UNKNOWN : results;
  if (results.some((result) => typeof result !== 'boolean')) return UNKNOWN;
  const kept = items.filter((_, index) => results[index]);
  return name === 'filter' ? kept : name === 'exists_one' ? kept.length === 1 : UNKNOWN;
}
