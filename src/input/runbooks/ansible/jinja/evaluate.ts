/** Interprets Jinja syntax trees. Whatever is not supported evaluates to an unknown value; no text is ever run as JavaScript. */
import { isList, jsonOrUndefined, lookUp } from '../../../../model/values.js';
import { unknownValue } from '../../../../source/shell.js';
import { negate } from '../../text/evaluation.js';
import { hasEffect, isMutatingMethod, mutable, mutate, setAttribute, UnknownAssignment, withDoubt } from './assignments.js';
import { applyFilter, takesList } from './filters.js';
import { applyOperator } from './operators.js';
import { type Expression, parseTemplate } from './parse.js';
import {
  candidatesOf,
  checkSize,
  either,
  isMapping,
  isUnknown,
  itemsOf,
  lazyMapping,
  listOf,
  type Mapping,
  mappingOf,
  memberOf,
  textOf,
  truthOf,
  unknownFrom,
} from './values.js';

export interface Environment {
  /** A `Missing` if the variable is undefined. */
  readonly variable: (name: string) => unknown;
  /** Sees the value of a path such as `a.b.c`, and may replace it. */
  readonly attribute?: (path: readonly string[], value: unknown) => unknown;
  /** Sees a value that is used as a list, and may replace that value. */
  readonly asList?: (value: unknown) => unknown;
  /** Decides an unknown condition of `if`. Without it, the text of both branches counts. */
  readonly decide?: (condition: unknown) => boolean;
  /** Runs a lookup plugin; undefined if its result is unknown. */
  readonly lookup: (plugin: string, terms: readonly unknown[], options?: Mapping) => readonly unknown[] | undefined;
  /** The variables that `set` assigns in the current template or loop iteration. */
  readonly locals?: Map<string, unknown>;
  /** The unknown condition on which it depends whether the current statement runs. */
  readonly doubt?: unknown;
  readonly spend: (operations: number) => void;
  readonly templates: Map<string, Expression[] | undefined>;
}

type NodeOf<Type> = Extract<Expression, { type: Type }>;

const CONSTANTS: Mapping = { true: true, True: true, false: false, False: false, none: null, None: null };
const OPERATIONS_PER_NODE = 0.05;
const OPERATIONS_PER_ITEM = 0.001;

export const isTemplate = (text: string): boolean => /\{[{%]/.test(text);

/** Renders every string in a value. A template that is a single expression keeps its type. */
export function render(value: unknown, environment: Environment): unknown {
  if (isList(value)) return value.map((item) => render(item, environment));
  if (isMapping(value)) return lazyMapping(Object.keys(value), (key) => render(value[key], environment));
  if (typeof value !== 'string' || !isTemplate(value)) return value;
  if (!environment.templates.has(value)) environment.templates.set(value, parseTemplate(value));
  const body = environment.templates.get(value);
  if (!body) return unknownValue('template');
  const result = evaluateTemplate(body, environment);
  if (typeof result !== 'string' || body[0]?.type === 'FilterExpression') return result;
  // Ansible converts rendered text that looks like a Boolean or a list.
  if (result === 'True' || result === 'False') return result === 'True';
  return result.startsWith('[') ? (jsonOrUndefined(result.replaceAll("'", '"').replace(/,\s*\]\s*$/, ']')) ?? result) : result;
}

function withLocals(environment: Environment, initial: Mapping): Environment {
  const locals = new Map(Object.entries(initial));
  return { ...environment, locals, variable: (name) => (locals.has(name) ? locals.get(name) : environment.variable(name)) };
}

const nameOf = (node: Expression): string => ('value' in node ? String(node.value) : '');

function bind(target: Expression, value: unknown): Mapping {
  if (target.type !== 'TupleLiteral') return { [nameOf(target)]: value };
  return Object.fromEntries(target.value.map((item, index) => [nameOf(item), memberOf(value, index)]));
}

function evaluateTemplate(body: readonly Expression[], environment: Environment): unknown {
  try {
    return evaluateBody(body, body.some(hasEffect) ? withLocals(environment, {}) : environment);
  } catch (error) {
    if (error instanceof UnknownAssignment) return unknownValue('template');
    throw error;
  }
}

function assign({ assignee, value, body }: NodeOf<'Set'>, environment: Environment): void {
  const result = evaluateBody(value ? [value] : body, environment);
  const { doubt, variable, locals } = environment;
  const merged = (previous: unknown, next: unknown): unknown => (doubt === undefined ? next : either(previous, next, doubt));
  if (assignee.type === 'MemberExpression')
    setAttribute(evaluate(assignee.object, environment), nameOf(assignee.property), merged(evaluate(assignee, environment), result));
  else
    for (const [name, bound] of Object.entries(bind(assignee, result)))
      locals?.set(name, doubt === undefined ? bound : merged(variable(name), bound));
}

function evaluateBody(body: readonly Expression[], environment: Environment): unknown {
  const parts: unknown[] = [];
  for (const node of body) {
    if (node.type === 'Set') assign(node, environment);
    else parts.push(evaluate(node, environment));
  }
  // Statements that only assign leave no text, so the value that follows them keeps its type.
  const printed = parts.length > 1 ? parts.filter((part) => part !== '' && part !== null) : parts;
  const values = printed.filter((part) => typeof part !== 'string' || !isBlank(part));
  if (values.length === 1 && candidatesOf(values[0])) return values[0];
  return printed.length === 1 ? printed[0] : printed.map(textOf).join('');
}

function evaluate(node: Expression, environment: Environment): unknown {
  const value = evaluateNode(node, environment);
  const size = typeof value === 'string' || isList(value) ? value.length : 0;
  checkSize(size);
  environment.spend(OPERATIONS_PER_NODE + size * OPERATIONS_PER_ITEM);
  return value === undefined ? unknownValue('expression') : withDoubt(value);
}

const isBlank = (value: unknown): boolean => textOf(value).trim() === '';

function evaluateNode(node: Expression, environment: Environment): unknown {
  const valueOf = (child: Expression): unknown => evaluate(child, environment);
  const choose = (test: Expression, yes: Expression[], no: Expression[]): unknown => {
    const condition = valueOf(test);
    if (!isUnknown(condition)) return evaluateBody(truthOf(condition) ? yes : no, environment);
    if (environment.decide && node.type !== 'Ternary') return evaluateBody(environment.decide(condition) ? yes : no, environment);
    const [a, b] = [yes, no].map((body) => evaluateBody(body, { ...environment, doubt: condition }));
    return isBlank(a) && isBlank(b) ? '' : either(a, b, condition);
  };
  switch (node.type) {
    case 'StringLiteral':
    case 'IntegerLiteral':
    case 'FloatLiteral':
      return node.value;
    case 'ArrayLiteral':
    case 'TupleLiteral':
      return mutable(node.value.map(valueOf));
    case 'ObjectLiteral':
      return Object.fromEntries([...node.value].map(([key, value]) => [textOf(valueOf(key)), valueOf(value)]));
    case 'Identifier':
      return lookUp(CONSTANTS, node.value) === undefined ? environment.variable(node.value) : CONSTANTS[node.value];
    case 'MemberExpression':
      if (node.property.type === 'SliceExpression') return slice(valueOf(node.object), node.property, environment);
      return attribute(node, memberOf(valueOf(node.object), node.computed ? valueOf(node.property) : nameOf(node.property)), environment);
    case 'FilterExpression': {
      const { callee, args } = node.filter.type === 'CallExpression' ? node.filter : { callee: node.filter, args: [] };
      return filter(nameOf(callee), valueOf(node.operand), args, environment);
    }
    case 'CallExpression':
      return call(node, environment);
    case 'UnaryExpression': {
      const value = valueOf(node.argument);
      return (node.operator.value === 'not' ? negate(truthOf(value)) : applyOperator(node.operator.value, 0, value)) ?? unknownFrom(value);
    }
    case 'BinaryExpression':
      return binary(node, environment);
    case 'Ternary':
      return choose(node.condition, [node.trueExpr], [node.falseExpr]);
    case 'SelectExpression':
      return choose(node.test, [node.lhs], []);
    case 'If':
      return choose(node.test, node.body, node.alternate);
    case 'For':
      return loop(node, environment);
    case 'Comment':
      return '';
    case 'Set':
    case 'SliceExpression':
    case 'KeywordArgumentExpression':
      return undefined;
  }
}

/** Undefined unless the expression is a variable followed by constant keys. */
function pathOf(node: Expression): string[] | undefined {
  if (node.type === 'Identifier') return [node.value];
  if (node.type !== 'MemberExpression' || (node.computed && !/^(?:String|Integer)Literal$/.test(node.property.type))) return undefined;
  const parent = pathOf(node.object);
  return parent && [...parent, nameOf(node.property)];
}

function attribute(node: Expression, value: unknown, environment: Environment): unknown {
  const path = pathOf(node);
  return path && environment.attribute && !environment.locals?.has(path[0]!) ? environment.attribute(path, value) : value;
}

function binary(node: NodeOf<'BinaryExpression'>, environment: Environment): unknown {
  const operator = node.operator.value;
  const left = evaluate(node.left, environment);
  const isLogical = operator === 'and' || operator === 'or';
  const decides = (value: unknown): boolean => truthOf(value) === (operator === 'or');
  if (isLogical && decides(left)) return left;
  const right = evaluate(node.right, environment);
  if (!isLogical) return applyOperator(operator, left, right) ?? unknownFrom([left, right].find(isUnknown));
  return !isUnknown(left) || (decides(right) && (operator === 'and' || right === true)) ? right : unknownFrom(left);
}

function slice(value: unknown, bounds: NodeOf<'SliceExpression'>, environment: Environment): unknown {
  const [start = 0, stop = Infinity, step = 1] = [bounds.start, bounds.stop, bounds.step].map(
    (bound) => bound && evaluate(bound, environment),
  );
  if (isList(value) && step === -1 && !bounds.start && !bounds.stop) return value.toReversed();
  if (isUnknown(value) || typeof start !== 'number' || typeof stop !== 'number' || !(Number(step) >= 1)) return unknownFrom(value);
  if (step !== 1) return isList(value) ? value.slice(start, stop).filter((_, index) => index % Number(step) === 0) : undefined;
  return (typeof value === 'string' ? value : itemsOf(value)).slice(start, stop);
}

function argumentsOf(nodes: readonly Expression[], environment: Environment): [unknown[], Mapping] {
  const named = nodes.filter((node) => node.type === 'KeywordArgumentExpression');
  return [
    nodes.filter((node) => node.type !== 'KeywordArgumentExpression').map((node) => evaluate(node, environment)),
    Object.fromEntries(named.map(({ key, value }) => [nameOf(key), evaluate(value, environment)])),
  ];
}

function filter(name: string, operand: unknown, nodes: readonly Expression[], environment: Environment): unknown {
  const [written, options] = argumentsOf(nodes, environment);
  const [value, ...args] = [operand, ...written].map((one, index) => (takesList(name, index) ? (environment.asList?.(one) ?? one) : one));
  if (isList(value)) environment.spend(value.length * (OPERATIONS_PER_NODE + (args.find(isList)?.length ?? 0) * OPERATIONS_PER_ITEM));
  const result = applyFilter(name, value, args, options);
  return result === undefined ? unknownFrom([value, ...args, ...Object.values(options)].find(isUnknown)) : result;
}

function call({ callee, args: nodes }: NodeOf<'CallExpression'>, environment: Environment): unknown {
  if (callee.type === 'MemberExpression') {
    const [method, receiver] = [nameOf(callee.property), evaluate(callee.object, environment)];
    if (isMutatingMethod(method)) return mutate(method, receiver, nodes[0] && evaluate(nodes[0], environment), environment.doubt);
    if (method === 'join' && nodes[0]) return applyFilter('join', evaluate(nodes[0], environment), [receiver], {});
    if (method !== 'count') return filter(method, receiver, nodes, environment);
    return typeof receiver === 'string' ? filter('occurrences', receiver, nodes, environment) : undefined;
  }
  const name = nameOf(callee);
  const [args, options] = argumentsOf(nodes, environment);
  if (name === 'namespace' && args.length === 0) return mutable({ ...options });
  if (name === 'dict' && !isUnknown(args[0]))
    return {
      ...Object.fromEntries(
        listOf(args[0]).flatMap((pair) => (isList(pair) ? [[textOf(pair[0]), pair[1]]] : Object.entries(mappingOf(pair)))),
      ),
      ...options,
    };
  if (name === 'range' && args.every(Number.isInteger)) {
    const [start = 0, stop = 0, step = 1] = (args.length === 1 ? [0, ...args] : args).map(Number);
    const length = Math.ceil((stop - start) / step);
    checkSize(length);
    return Array.from({ length }, (_, index) => start + index * step);
  }
  if (!['lookup', 'query', 'q'].includes(name)) return undefined;
  const { wantlist, errors: _errors, ...named } = options;
  if (isUnknown(wantlist)) return wantlist;
  const found = environment.lookup(textOf(args[0]).split('.').at(-1)!, args.slice(1), named);
  if (!found || name !== 'lookup' || wantlist) return found;
  return found.length === 1 ? found[0] : found.map(textOf).join(',');
}

function loop({ loopvar, iterable, body, defaultBlock }: NodeOf<'For'>, environment: Environment): unknown {
  const source = evaluate(iterable.type === 'SelectExpression' ? iterable.lhs : iterable, environment);
  const items = candidatesOf(source) ?? (isUnknown(source) ? undefined : itemsOf(environment.asList?.(source) ?? source));
  if (!items) {
    if (body.some(hasEffect)) throw new UnknownAssignment();
    return unknownFrom(source);
  }
  environment.spend(items.length * OPERATIONS_PER_NODE);
  const candidates = items.map((item) => withLocals(environment, bind(loopvar, item)));
  const tests = candidates.map((inner) => iterable.type !== 'SelectExpression' || evaluate(iterable.test, inner));
  const doubt = [source, ...tests].find(isUnknown);
  const parts = candidates
    .filter((_, index) => truthOf(tests[index]) !== false)
    .map((inner, index, { length }) => {
      const position = { index: index + 1, index0: index, first: index === 0, last: index === length - 1, length };
      return evaluateBody(
        body,
        doubt === undefined ? withLocals(inner, { loop: position }) : { ...withLocals(inner, { loop: unknownFrom(doubt) }), doubt },
      );
    });
  if (doubt !== undefined) return parts.every(isBlank) && defaultBlock.length === 0 ? '' : unknownFrom(doubt);
  return parts.length > 0 ? parts.map(textOf).join('') : evaluateBody(defaultBlock, environment);
}
