import { memoize } from '../../../model/memoize.js';
import { isBinary, type Syntax } from './syntax.js';
import { BUILT_IN, type Callable, type CallContext, FUNCTIONS } from './functions.js';
import { MACROS } from './inspect.js';
import type { Bound } from '../relation.js';
import { equal, fieldOf, isUnknown, print, evaluationError, mergeUnknowns, type Unknown, type Value } from './value.js';

/** The remaining evaluation steps. Work is counted rather than timed, to keep results deterministic. */
export interface Budget extends CallContext {
  left: number;
}

/** The limit for one rule and plan, counting rows tried and comprehension iterations. */
export const MAX_STEPS = 1_000_000;

interface Frame {
  readonly name: string;
  readonly value: Value;
  readonly parent: Frame | undefined;
}

type Code = (frame: Frame | undefined, budget: Budget) => Value;

/** `rows` maps the rule's variable names to their current rows. */
export type Evaluate = (rows: Readonly<Record<string, Bound>>, budget: Budget) => Value;

/**
 * Compiles a type-checked expression. The logic is three-valued (Kleene): `true || unknown` is true, and a comparison with unknown is
 * unknown. Evaluation never throws. Compilation waits for the first call, because most rules never render their messages.
 */
export const compile = (syntax: Syntax): Evaluate => compileLazily(() => syntax);

/** Like `compile`, but defers parsing too. */
export function compileLazily(read: () => Syntax): Evaluate {
  let code: Code | undefined;
  return (rows, budget) => {
    code ??= codeOf(read());
    let frame: Frame | undefined;
    for (const name in rows) frame = { name, value: rows[name]!, parent: frame };
    return code(frame, budget);
  };
}

const undecided = (value: Value): boolean => typeof value !== 'boolean';

function codeOf(node: Syntax): Code {
  if (isBinary(node)) {
    const [left, right] = node.args.map(codeOf) as [Code, Code];
    return (frame, budget) => binary(node.op, left(frame, budget), right(frame, budget));
  }
  switch (node.op) {
    case 'value': {
      const literal = node.args as Value;
      return () => literal;
    }
    case 'int': {
      const literal = BigInt(node.args);
      return () => literal;
    }
    case 'id':
      return (frame) => {
        for (let at = frame; at; at = at.parent) if (at.name === node.args) return at.value;
        throw new Error(`unbound name ${node.args}`);
      };
    case '.': {
      const [owner, field] = [codeOf(node.args[0]), node.args[1]];
      return (frame, budget) => {
        const value = owner(frame, budget);
        return isUnknown(value) ? value : fieldOf(value as Bound, field);
      };
    }
    case 'call':
      return callOf(node.args[0], undefined, node.args[1]);
    case 'rcall':
      return callOf(node.args[0], node.args[1], node.args[2]);
    case 'list': {
      const items = node.args.map(codeOf);
      return (frame, budget) => items.map((item) => item(frame, budget));
    }
    case '&&':
      return logical(node.args, false);
    case '||':
      return logical(node.args, true);
    case '!_': {
      const operand = codeOf(node.args);
      return (frame, budget) => {
        const value = operand(frame, budget);
        return undecided(value) ? value : !value;
      };
    }
    case '-_': {
      const operand = codeOf(node.args);
      return (frame, budget) => {
        const value = operand(frame, budget);
        return isUnknown(value) ? value : typeof value === 'bigint' ? -value : -(value as number);
      };
    }
    case '?:': {
      const [test, then, otherwise] = node.args.map(codeOf) as [Code, Code, Code];
      return (frame, budget) => {
        const value = test(frame, budget);
        return undecided(value) ? value : (value ? then : otherwise)(frame, budget);
      };
    }
    case '.?':
    case '[?]':
    case 'map':
      throw new Error(`inspect lets no ${node.op} pass`);
  }
}

/** Compiles `&&` (`dominant` is false) or `||` (true). The dominant value on either side decides, even if the other side is unknown. */
function logical([a, b]: readonly [Syntax, Syntax], dominant: boolean): Code {
  const [left, right] = [codeOf(a), codeOf(b)];
  return (frame, budget) => {
    const first = left(frame, budget);
    if (first === dominant) return dominant;
    const second = right(frame, budget);
    if (second === dominant) return dominant;
    return undecided(first) || undecided(second) ? mergeUnknowns([first, second]) : !dominant;
  };
}

function binary(op: string, left: Value, right: Value): Value {
  if (op === '==') return equal(left, right);
  if (op === '!=') {
    const same = equal(left, right);
    return typeof same === 'boolean' ? !same : same;
  }
  if (op === 'in') return isUnknown(right) ? right : isMember(left, right as readonly Value[]);
  if (isUnknown(left) || isUnknown(right)) return mergeUnknowns([left, right]);
  if (op === '[]') return (right as bigint) < 0n ? outOfRange(right) : ((left as readonly Value[])[Number(right)] ?? outOfRange(right));
  if (op === '<') return left < right;
  if (op === '<=') return left <= right;
  if (op === '>') return left > right;
  if (op === '>=') return left >= right;
  if (op === '+' && Array.isArray(left)) return [...(left as readonly Value[]), ...(right as readonly Value[])];
  if (op === '+' && typeof left === 'string') return left + (right as string);
  return arithmetic(op, left as bigint, right as bigint);
}

const outOfRange = (index: Value): Unknown => evaluationError(`the list has no item ${print(index)}`);

function isMember(value: Value, list: readonly Value[]): Value {
  if (typeof value === 'string' && list.length > MAX_LINEAR_SEARCH) {
    const known = stringSetOf(list);
    if (known) return known.has(value);
  }
  const answers = list.map((item) => equal(value, item));
  if (answers.includes(true)) return true;
  return answers.some(isUnknown) ? mergeUnknowns(answers) : false;
}

/** Longer string lists are searched through a set: a list of node names may have thousands of entries. */
const MAX_LINEAR_SEARCH = 24;
const stringSetOf = memoize((list: readonly Value[]) =>
  list.every((item) => typeof item === 'string') ? new Set<Value>(list) : undefined,
);

/** Also called with two doubles. The type check guarantees that both operands have the same type. */
function arithmetic(op: string, left: bigint, right: bigint): Value {
  if (op === '+') return left + right;
  if (op === '-') return left - right;
  if (op === '*') return left * right;
  if (right === 0n) return evaluationError('a division by zero');
  return op === '/' ? left / right : left % right;
}

function callOf(name: string, receiver: Syntax | undefined, args: readonly Syntax[]): Code {
  if (name === 'has') {
    const [owner, field] = (args[0] as Extract<Syntax, { op: '.' }>).args;
    const bound = codeOf(owner);
    return (frame, budget) => !isUnknown(fieldOf(bound(frame, budget) as Bound, field));
  }
  if (receiver && (MACROS as readonly string[]).includes(name)) return comprehension(name as (typeof MACROS)[number], receiver, args);
  const own = FUNCTIONS.find((one) => one.name === name);
  const call: Callable['call'] = own?.call ?? BUILT_IN[name]!;
  const codes = [...(receiver ? [receiver] : []), ...args].map(codeOf);
  const shallow = name === 'size';
  return (frame, budget) => {
    const values = codes.map((code) => code(frame, budget));
    const hasList = !shallow && values.some(Array.isArray);
    const flat = hasList ? values.flatMap((value) => (Array.isArray(value) ? (value as readonly Value[]) : [value])) : values;
    const lacking = flat.filter(isUnknown);
    if (lacking.length === 0) return call(values, budget);
    const least = lacking.length === 1 ? lacking[0]!.least : undefined;
    return (least === undefined ? undefined : own?.withLowerBound?.(values, least, budget)) ?? mergeUnknowns(flat);
  };
}

function comprehension(name: (typeof MACROS)[number], receiver: Syntax, args: readonly Syntax[]): Code {
  const source = codeOf(receiver);
  const variable = (args[0] as Extract<Syntax, { op: 'id' }>).args;
  const bodies = args.slice(1).map(codeOf);
  return (frame, budget) => {
    const list = source(frame, budget);
    if (isUnknown(list)) return list;
    const items = list as readonly Value[];
    budget.left -= items.length;
    if (budget.left < 0) return evaluationError(`more than ${MAX_STEPS} steps`);
    const run = (body: Code | undefined) => items.map((value) => body!({ name: variable, value, parent: frame }, budget));
    const [first, second] = bodies;
    if (name === 'map' && !second) return run(first);
    const answers = run(first);
    const open = answers.some(undecided);
    if (name === 'exists') return answers.includes(true) || (open ? mergeUnknowns(answers) : false);
    if (name === 'all') return answers.includes(false) ? false : open ? mergeUnknowns(answers) : true;
    if (name === 'exists_one') {
      const hits = answers.filter((answer) => answer === true).length;
      return hits > 1 ? false : open ? mergeUnknowns(answers) : hits === 1;
    }
    if (open) return mergeUnknowns(answers);
    const results = second ? run(second) : items;
    return results.filter((_, i) => answers[i] === true);
  };
}
