/** Compiles the part of the jq language that selects and rearranges data. */
import { lookUp } from '../../../../model/values.js';
import { giveUp, known, Tokens, unescape } from '../evaluation.js';
import { asText, itemsOf } from '../fields.js';
import { BUILTINS, identity, isTrue, operate, type Query, string } from './builtins.js';

/** A string may contain expressions, and these may contain strings. */
const INTERPOLATED = String.raw`\\\((?:[^()]|\([^()]*\))*\)`;
const TOKEN = new RegExp(String.raw`"(?:${INTERPOLATED}|\\[^(]|[^"\\])*"|#.*|[.$@]?[A-Za-z_]\w*|\d+|[=!<>|]=|//|\.\.|\S`, 'g');
/** From the loosest binding to the tightest. */
const OPERATORS = [['|'], [','], ['//'], ['or'], ['and'], ['==', '!=', '<', '<=', '>', '>='], ['+', '-'], ['*', '/', '%']];
const WITHOUT_COMMA = 2;

const constant =
  (value: unknown): Query =>
  () => [value];

function combine(left: Query, operator: string, right: Query): Query {
  return (input, scope) => {
    const values = left(input, scope);
    if (operator === ',') return [...values, ...right(input, scope)];
    if (operator === '//') return values.some(isTrue) ? values.filter(isTrue) : right(input, scope);
    return values.flatMap((value) => {
      scope.spend(0.1 + asText(value).length / 2000);
      if (operator === '|') return right(value, scope);
      if (operator === 'and' || operator === 'or')
        return isTrue(value) === (operator === 'or') ? [isTrue(value)] : right(input, scope).map(isTrue);
      return right(input, scope).map((other) => operate(value, operator, other));
    });
  };
}

function expression(tokens: Tokens, level = 0): Query {
  const operators = OPERATORS[level];
  if (!operators) return binding(tokens);
  let query = expression(tokens, level + 1);
  while (operators.includes(tokens.peek())) query = combine(query, tokens.next(), expression(tokens, level + 1));
  return query;
}

function until(tokens: Tokens, closing: string): Query {
  const query = expression(tokens);
  tokens.expect(closing);
  return query;
}

/** `SOURCE as $name | BODY`, or a path alone. */
function binding(tokens: Tokens): Query {
  const source = path(tokens);
  if (!tokens.accept('as')) return source;
  const name = /^\$(\w+)$/.exec(tokens.next())?.[1] ?? giveUp();
  tokens.expect('|');
  const body = expression(tokens);
  return (input, scope) =>
    source(input, scope).flatMap((value) => {
      scope.spend(0.1);
      return body(input, { ...scope, variables: new Map(scope.variables).set(name, value) });
    });
}

function path(tokens: Tokens): Query {
  let query = tokens.peek().startsWith('.') ? identity : term(tokens);
  while (/^(?:\.\w*|\[|\?)$/.test(tokens.peek())) query = segment(tokens, query);
  return query;
}

/** Keys are computed from the input of the whole path, as in `.labels[.name]`. */
function segment(tokens: Tokens, base: Query): Query {
  const token = tokens.next();
  if (token === '[' && tokens.accept(']')) return combine(base, '|', itemsOf);
  if (token === '?' || (token === '.' && !tokens.peek().startsWith('"'))) return base;
  const from = token === '[' && tokens.peek() !== ':' ? expression(tokens) : constant(0);
  if (token === '[' && !tokens.accept(']')) return slice(tokens, base, from);
  const keys = token === '[' ? from : token === '.' ? term(tokens) : constant(token.slice(1));
  return (input, scope) =>
    base(input, scope).flatMap((value) => {
      scope.spend(0.05);
      return keys(input, scope).map((key) => scope.field(value, typeof key === 'number' ? key : string(key)));
    });
}

function slice(tokens: Tokens, base: Query, from: Query): Query {
  tokens.expect(':');
  const to = tokens.accept(']') ? constant(Infinity) : until(tokens, ']');
  return (input, scope) => {
    const [start, end] = [from, to].map((bound) => Number(known(bound(input, scope)[0])));
    return base(input, scope).map((value) => (Array.isArray(value) ? value : string(value)).slice(start, end));
  };
}

function conditional(tokens: Tokens): Query {
  const condition = until(tokens, 'then');
  const consequent = expression(tokens);
  const keyword = tokens.accept('elif', 'else', 'end') ?? giveUp();
  const alternative = keyword === 'elif' ? conditional(tokens) : keyword === 'else' ? until(tokens, 'end') : identity;
  return (input, scope) => condition(input, scope).flatMap((value) => (isTrue(value) ? consequent : alternative)(input, scope));
}

function object(tokens: Tokens): Query {
  let query = constant({});
  while (!tokens.accept('}')) {
    const key = /^"?([\w./-]+)"?$/.exec(tokens.next())?.[1] ?? giveUp();
    let value: Query = tokens.accept(':') ? expression(tokens, WITHOUT_COMMA) : (input, { field }) => [field(input, key)];
    while (tokens.accept('|')) value = combine(value, '|', expression(tokens, WITHOUT_COMMA));
    query = combine(
      query,
      '+',
      combine(value, '|', (item) => [{ [key]: item }]),
    );
    tokens.accept(',');
  }
  return query;
}

/** `env.NAME` of jq, and `env(NAME)` or `strenv(NAME)` of yq. */
function environmentVariable(tokens: Tokens): Query {
  const isCall = tokens.accept('(');
  const name = tokens.next().replace('.', '');
  if (isCall) tokens.expect(')');
  return (_, { environment }) => [environment(name)];
}

function term(tokens: Tokens): Query {
  const token = tokens.next();
  if (token === '(') return until(tokens, ')');
  if (token === '{') return object(tokens);
  if (token === 'if') return conditional(tokens);
  if (token === '-') return combine(constant(0), '-', path(tokens));
  if (token === '[') {
    const items = tokens.accept(']') ? () => [] : until(tokens, ']');
    return (input, scope) => [items(input, scope)];
  }
  if (/^(?:env|strenv|\$ENV)$/.test(token)) return environmentVariable(tokens);
  if (/^".*"$/s.test(token)) return interpolation(token.slice(1, -1));
  if (token.startsWith('$')) return (_, { variables }) => [variables.has(token.slice(1)) ? variables.get(token.slice(1)) : giveUp()];
  if (/^\d/.test(token)) return constant(Number(token));
  const builtin = lookUp(BUILTINS, token) ?? giveUp();
  const args: Query[] = [];
  if (tokens.accept('(')) {
    do args.push(expression(tokens));
    while (tokens.accept(';'));
    tokens.expect(')');
  }
  return (input, scope) => builtin(input, args, scope);
}

function interpolation(text: string): Query {
  return text
    .split(new RegExp(`(${INTERPOLATED})`))
    .map((part, index) =>
      index % 2 === 0 ? constant(unescape(part)) : combine(compile(part.slice(2, -1)), '|', (value) => [asText(value)]),
    )
    .reduce((left, right) => combine(left, '+', right));
}

export function compile(text: string): Query {
  const tokens = new Tokens(text, TOKEN, '#');
  const query = expression(tokens);
  return tokens.peek() === '' ? query : giveUp();
}
