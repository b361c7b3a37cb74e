/** Word expansion. File name patterns stay as they are written, except in the list of a loop. */
import { parseShell, type Syntax } from '../../../source/shell.js';
import { LIMITS } from '../context.js';
import { RunbookError } from '../runbook.js';
import { escapeGlob } from '../text/patterns.js';
import { calculate } from './arithmetic.js';
import { resolvedAddress } from './lookups.js';
import { type Expander, expandParameter } from './parameters.js';
import { capture, runStatements, runText } from './processes.js';
import { bounded, spender, type State, type Status, UNKNOWN_OUTPUT } from './state.js';
import { scalarOf, splitFields } from './variables.js';
import { withInput, withPipe } from './streams.js';

type Word = Pick<Syntax.Word, 'value' | 'parts'>;

const isQuoted = ({ type }: Syntax.WordPart): boolean => type.endsWith('Quoted') || type === 'LocaleString';

const expanderOf = (state: State): Expander => ({
  text: (word) => expandText(state, word),
  glob: (word) => expandPattern(state, word),
  words: (word) => expandWords(state, [word]),
});

/** Bash clears `-e` in a command substitution (bash(1), COMMAND EXECUTION ENVIRONMENT). */
const substitutionOptions = ({ options }: State): State['options'] =>
  options.has('inherit_errexit') ? options : new Set([...options].filter((name) => name !== 'errexit'));

function substitute(state: State, script: Syntax.ParsedScript | undefined, inherited: Pick<State, 'descriptors'> = state): string {
  if (!script) return UNKNOWN_OUTPUT;
  const { source, commands } = script;
  const run = (inner: State): Status => (source === undefined ? runStatements(inner, commands) : runText(inner, source));
  const overrides = { ...withPipe(inherited), isTested: true, options: substitutionOptions(state) };
  const child = state.session.provenance.collect(() => capture(state, run, overrides));
  state.status = child.status;
  return child.stdout;
}

function withoutFinalNewlines(text: string): string {
  let end = text.length;
  while (text[end - 1] === '\n') end--;
  return text.slice(0, end);
}

/** Continues the last field with the first of the items. The other items start new fields. */
function append(fields: string[], items: readonly string[]): void {
  items.forEach((item, index) => fields.push(index === 0 ? (fields.pop() ?? '') + item : item));
}

function expandPart(state: State, part: Syntax.WordPart): readonly string[] {
  switch (part.type) {
    case 'DoubleQuoted':
    case 'LocaleString': {
      const fields = part.parts.length === 0 ? [''] : [];
      for (const inner of part.parts) append(fields, expandPart(state, inner));
      return fields;
    }
    case 'SimpleExpansion':
    case 'ParameterExpansion': {
      const value = expandParameter(state, part.type === 'SimpleExpansion' ? { parameter: part.text.slice(1) } : part, expanderOf(state));
      spender(state)(value.length / 50);
      return (typeof value === 'string' ? [value] : value).map((item) => bounded(state, item));
    }
    case 'CommandExpansion': {
      const output = withoutFinalNewlines(substitute(state, part.script));
      return [resolvedAddress(state, output, part) ?? output];
    }
    case 'ProcessSubstitution': {
      const path = `/dev/fd/${part.pos}`;
      const text = substitute(state, part.script, part.operator === '>' ? withInput(state, undefined) : state);
      state.written = new Map(state.written).set(path, text);
      return [path];
    }
    case 'ArithmeticExpansion':
      return [calculate(state, part.expression, expandText)?.toString() ?? UNKNOWN_OUTPUT];
    case 'Glob':
      return [part.parts ? `[${expandText(state, { parts: part.parts, value: '' })}]` : part.text];
    case 'BraceExpansion':
    case 'ExtendedGlob':
      return [part.text];
    case 'Literal':
    case 'SingleQuoted':
    case 'AnsiCQuoted':
      return [part.value];
  }
}

/** Expands without splitting, as in an assignment. */
export function expandText(state: State, { parts, value }: Word): string {
  return bounded(state, parts ? parts.map((part) => expandPart(state, part).join(' ')).join('') : value);
}

/** Expands a pattern, in which quoted text is literal. */
export function expandPattern(state: State, { parts, text }: Syntax.Word, escape = escapeGlob): string {
  const expand = (part: Syntax.WordPart): string => (part.type === 'Literal' ? part.text : expandPart(state, part).join(' '));
  return parts ? parts.map((part) => (isQuoted(part) ? escape(expand(part)) : expand(part))).join('') : text;
}

function fieldsOf(state: State, parts: readonly Syntax.WordPart[]): string[] {
  const fields = [{ text: '', isKept: false }];
  for (const part of parts) {
    const items = expandPart(state, part);
    const splits = part.type.endsWith('Expansion');
    const pieces = splits ? items.flatMap((item) => splitFields(item, scalarOf(state, 'IFS'))) : items;
    pieces.forEach((piece, index) => {
      if (index > 0) fields.push({ text: '', isKept: false });
      const field = fields.at(-1)!;
      field.text += piece;
      field.isKept ||= piece !== '' || isQuoted(part);
    });
  }
  spender(state)(fields.length / 20);
  return fields.filter(({ isKept }) => isKept).map(({ text }) => text);
}

/** The integers from `first` to `last`. */
export function sequence(state: State, first: number, last: number, step: number): number[] {
  const length = Math.floor((last - first) / step) + 1;
  if (!(length <= LIMITS.iterations)) throw new RunbookError(state.at, `a sequence has more than ${LIMITS.iterations} items`);
  spender(state)(Math.max(0, length) / 50);
  return Array.from({ length }, (_, index) => first + index * step);
}

function braceAlternatives(state: State, body: string): string[] | undefined {
  const [, from, to = '', by = '1'] = /^(-?\d+|[a-zA-Z])\.\.(-?\d+|[a-zA-Z])(?:\.\.-?(\d+))?$/.exec(body) ?? [];
  if (from !== undefined) {
    const isNumeric = /\d/.test(from) && /\d/.test(to);
    const [first = 0, last = 0] = [from, to].map((end) => (isNumeric ? Number(end) : end.charCodeAt(0)));
    const width = /^0\d/.test(from) || /^0\d/.test(to) ? Math.max(from.length, to.length) : 0;
    const items = sequence(state, first, last, (Number(by) || 1) * (first > last ? -1 : 1));
    return items.map((item) => (isNumeric ? `${item}`.padStart(width, '0') : String.fromCharCode(item)));
  }
  const alternatives = [''];
  let depth = 0;
  for (const token of body.match(/"[^"]*"|'[^']*'|\\?[^]/g) ?? []) {
    depth += Number(token === '{') - Number(token === '}');
    append(alternatives, token === ',' && depth === 0 ? ['', ''] : [token]);
  }
  return alternatives.length > 1 ? alternatives : undefined;
}

function partsOf(text: string): readonly Syntax.WordPart[] {
  const command = /^[\w.-]*$/.test(text) ? undefined : parseShell(`: ${text}`).statements[0]?.command;
  const word = command?.type === 'Command' ? command.args[0] : undefined;
  return (word?.type === 'Word' && word.parts) || [{ type: 'Literal', pos: 0, end: 0, text, value: text }];
}

function expandBraces(state: State, parts: readonly Syntax.WordPart[]): string[] {
  const index = parts.findIndex(({ type }) => type === 'BraceExpansion');
  if (index < 0) return fieldsOf(state, parts);
  const { text } = parts[index]!;
  const alternatives = braceAlternatives(state, text.slice(1, -1));
  if (!alternatives) return text.includes('$') ? [UNKNOWN_OUTPUT] : fieldsOf(state, parts);
  spender(state)((alternatives.length * parts.length) / 10 + text.length / 20);
  return state.session.context.nested(state.at, () =>
    alternatives.flatMap((item) => expandBraces(state, parts.toSpliced(index, 1, ...partsOf(item)))),
  );
}

export function expandWords(state: State, words: readonly Syntax.CommandArgument[]): string[] {
  return words.flatMap((word) => {
    if (word.type === 'Word') return word.parts ? expandBraces(state, word.parts) : bounded(state, word.value);
    return word.value.type === 'Word' ? `${word.name}=${expandText(state, word.value)}` : word.text;
  });
}
