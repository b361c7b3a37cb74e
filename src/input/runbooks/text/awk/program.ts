/** Rules and statements of POSIX awk, without functions, redirections and other input. */
import { type Filter, giveUp, splitLines, Tokens, unescape, knownArguments } from '../evaluation.js';
import { printfOnce } from '../printf.js';
import { binary, CONCATENATION, type Expression, expression, isTrue, type Machine, setLine, until } from './expressions.js';

type Statement = (machine: Machine) => unknown;

const TOKEN = /"(?:\\.|[^"\\])*"|\/(?:\\.|[^/\\\n])+\/|#.*|(?!(?:if|for|while|printf?)\()[a-z]+\(|\w+|&&|\|\||\+\+|--|[-+=!<>]=|!~|\n|\S/g;
const ENDS_STATEMENT = /^[;}\n]?$/;

function skipSeparators(tokens: Tokens): void {
  while (tokens.accept(';', '\n'));
}

function print(items: readonly Expression[], isFormatted: boolean): Statement {
  return (machine) => {
    const { fields, variables, spend } = machine;
    const values = items.length > 0 ? items.map((item) => String(item(machine))) : [fields[0]!];
    const text = isFormatted
      ? printfOnce(values[0]!, values.slice(1), spend)
      : `${values.join(String(variables.get('OFS')))}${variables.get('ORS')}`;
    spend(text.length / 200);
    machine.output += text;
  };
}

function loop(condition: Expression, update: Statement | undefined, body: Statement): Statement {
  return (machine) => {
    for (; isTrue(condition(machine)); update?.(machine)) {
      machine.spend(1);
      body(machine);
      const { jump } = machine;
      if (jump === 'break' || jump === 'continue') machine.jump = undefined;
      if (jump && jump !== 'continue') return;
    }
  };
}

const block =
  (body: readonly Statement[]): Statement =>
  (machine) =>
    body.forEach((inner) => machine.jump ?? inner(machine));

function statement(tokens: Tokens): Statement {
  while (tokens.accept('\n'));
  const keyword = tokens.accept('{', 'if', 'for', 'while', 'next', 'break', 'continue', 'exit', 'print', 'printf');
  const complete = (simple: Statement): Statement => (ENDS_STATEMENT.test(tokens.peek()) ? simple : giveUp());
  if (keyword === undefined) return complete(expression(tokens));
  if (keyword === '{') {
    const body: Statement[] = [];
    for (skipSeparators(tokens); !tokens.accept('}'); skipSeparators(tokens)) body.push(statement(tokens));
    return block(body);
  }
  if (keyword.startsWith('print')) {
    const isEnclosed = keyword === 'printf' && tokens.accept('(');
    const items = ENDS_STATEMENT.test(tokens.peek()) ? [] : [binary(tokens, CONCATENATION)];
    while (tokens.accept(',')) items.push(binary(tokens, CONCATENATION));
    if (isEnclosed) tokens.expect(')');
    return complete(print(items, keyword === 'printf'));
  }
  if (!/^(?:if|for|while)$/.test(keyword)) {
    const status = ENDS_STATEMENT.test(tokens.peek()) ? undefined : expression(tokens);
    return (machine) => Object.assign(machine, { jump: keyword, status: Number(status?.(machine) ?? machine.status) });
  }
  tokens.expect('(');
  if (keyword === 'for') return block([until(tokens, ';'), loop(until(tokens, ';'), until(tokens, ')'), statement(tokens))]);
  const [condition, body] = [until(tokens, ')'), statement(tokens)];
  if (keyword === 'while') return loop(condition, undefined, body);
  skipSeparators(tokens);
  return guarded(condition, body, tokens.accept('else') ? statement(tokens) : undefined);
}

const guarded =
  (condition: Expression, body: Statement, alternative?: Statement): Statement =>
  (machine) =>
    isTrue(condition(machine)) ? body(machine) : alternative?.(machine);

/** `START, END` holds from a line that matches the first to the next one that matches the second. */
function pattern(tokens: Tokens): Expression {
  const start = expression(tokens);
  if (!tokens.accept(',')) return start;
  const end = expression(tokens);
  let isInside = false;
  return (machine) => {
    const holds = isInside || isTrue(start(machine));
    isInside = holds && !isTrue(end(machine));
    return Number(holds);
  };
}

function rulesOf(program: string): Record<'BEGIN' | 'line' | 'END', Statement[]> {
  const tokens = new Tokens(program, TOKEN, '#');
  const rules: ReturnType<typeof rulesOf> = { BEGIN: [], line: [], END: [] };
  for (skipSeparators(tokens); tokens.peek() !== ''; skipSeparators(tokens)) {
    const phase = tokens.accept('BEGIN', 'END') as 'BEGIN' | 'END' | undefined;
    const condition = tokens.peek() === '{' ? () => 1 : pattern(tokens);
    if (tokens.peek() !== '{' && !ENDS_STATEMENT.test(tokens.peek())) giveUp();
    rules[phase ?? 'line'].push(guarded(condition, tokens.peek() === '{' ? statement(tokens) : print([], false)));
  }
  return rules;
}

export const awk: Filter = (args, input, spend) => {
  const options = knownArguments(args, 'F= v=');
  const program = options.operands.length === 1 ? options.operands[0]! : giveUp();
  const rules = rulesOf(program);
  const variables: Machine['variables'] = new Map(
    Object.entries({ FS: unescape(options.value('F') ?? ' '), OFS: ' ', ORS: '\n', NR: '0' }),
  );
  for (const pair of options.all('v')) variables.set(pair.split('=')[0]!, unescape(pair.slice(pair.indexOf('=') + 1)));
  if (variables.has('RS')) giveUp();
  spend((program.length * input.length) / 10_000);
  const machine: Machine = { fields: [''], variables, arrays: new Map(), spend, output: '', status: 0, jump: undefined };
  block(rules.BEGIN)(machine);
  for (const [index, line] of splitLines(input).entries()) {
    if (machine.jump === 'exit') break;
    machine.jump = undefined;
    variables.set('NR', index + 1).set('FNR', index + 1);
    setLine(machine, line);
    block(rules.line)(machine);
  }
  machine.jump = undefined;
  block(rules.END)(machine);
  return { text: machine.output, status: machine.status };
};
