/** Credentials in a patch or a manifest that is part of a command. It is JSON or YAML, and its quotes and line breaks may be escaped. */
import type { Span } from '../source.js';
import { isSecretVariable } from './names.js';
import { isOrdinary, type Value, valueAt } from './values.js';

/** Our own limits, which keep the search linear: the length of one item of a list, and that of a patch. */
const MAX_ITEM = 400;
const MAX_PATCH = 10_000;

const QUOTE = String.raw`\\?["']`;
const keyPattern = (names: string): string => String.raw`(?:(?<![\w.-])|(?<=\\n))(?:${names})(?:${QUOTE})?[ \t]*:[ \t]*`;

/** The scalar at an offset. A plain one ends with its line or its mapping. */
function scalarAt(text: string, at: number): Value | undefined {
  const value = /[{[|>]/.test(text[at] ?? '{') && !text.startsWith('{{', at) ? undefined : valueAt(text, at);
  if (!value || value.isQuoted) return value;
  const length = text.slice(value.start, value.start + MAX_ITEM).search(/\s*(?:[\r\n"']|\\[n"]|,\s|(?<!\{[^}]*\}?)\}|$)/);
  return { ...value, end: value.start + length };
}

const VALUE = new RegExp(keyPattern('value'), 'g');
const LABEL = new RegExp(String.raw`${keyPattern('name|path')}(?:${QUOTE})?([\w./~-]+)`);
const ITEM_BORDER = /[{}]|(?:\n|\\n)[ \t]*- /;
/** A JSON patch names a variable by its index, so only the value can show a credential. */
const VARIABLE_BY_INDEX = /\/env\/\d+\/value$/;

/** The `value` beside a `name` or a `path` that suggests a credential, as in a variable, a header or an operation of a JSON patch. */
function* labelledValues(text: string): Generator<Span> {
  for (const { 0: key, index } of text.matchAll(VALUE)) {
    const value = scalarAt(text, index + key.length);
    if (!value) continue;
    const before = text.slice(Math.max(0, index - MAX_ITEM), index).split(ITEM_BORDER);
    const after = text.slice(value.end, value.end + MAX_ITEM).split(ITEM_BORDER, 1);
    const label = LABEL.exec(`${before.at(-1)} ${after[0]}`)?.[1] ?? '';
    const isUnnamed = VARIABLE_BY_INDEX.test(label) && !isOrdinary(text.slice(value.start, value.end));
    if (isUnnamed || isSecretVariable(label.split(/\/|~1/).at(-1)!)) yield value;
  }
}

const LISTED_OPTION = new RegExp(String.raw`(?<![\w-])(--[\w-]{1,100})(?:(?:${QUOTE})?,\s{0,80}|(?:${QUOTE})?\n[ \t]{0,80}- )`, 'g');

/** The item after an option in a list of arguments. */
function* listedArguments(text: string): Generator<Span> {
  for (const { 0: whole, 1: name, index } of text.matchAll(LISTED_OPTION)) {
    const isInList = !/^[\w-]+,/.test(whole);
    const value = isInList && isSecretVariable(name!) ? scalarAt(text, index + whole.length) : undefined;
    if (value && text[value.start] !== '-') yield value;
  }
}

const PATCH_OPTION = /\s(?:(?:-p|--patch)[ =]?\s{0,80}\$?(["'])|\$?(["'])(?:-p|--patch)=?(?!["']))/g;
const NAMES_SECRET = /(?:^|\s)secrets?[\s/]/i;
const COMMAND_END = /(?<!\\)\n|[;|&]/;

/** The argument of `kubectl patch secret`, wherever the command names the Secret. */
function* patchesOfSecrets(text: string): Generator<Span> {
  let done = 0;
  for (const { 0: option, 1: ofValue, 2: ofWord, index } of text.matchAll(PATCH_OPTION)) {
    if (index < done) continue;
    const before = text.slice(Math.max(0, index - MAX_ITEM), index).split(COMMAND_END);
    if (!/\bpatch\b/.test(before.at(-1)!)) continue;
    const start = index + option.length;
    const length = text.slice(start, start + MAX_PATCH).search(new RegExp(String.raw`(?<!\\)${ofValue ?? ofWord}(?![^\s;|&)])|$`));
    done = start + length;
    const after = text.slice(done, done + MAX_ITEM).split(COMMAND_END, 1);
    if (NAMES_SECRET.test(`${before.at(-1)} ${after[0]}`)) yield { start, end: done };
  }
}

const FLOW_DATA = new RegExp(String.raw`${keyPattern('data|stringData')}\{(?:[^{}]|\{[^{}]{0,200}\}){0,4000}`, 'g');
const SECRET_KIND = new RegExp(String.raw`${keyPattern('kind')}(?:${QUOTE})?Secret\b`);

/** The data of a Secret that is written in braces. No other kind has `stringData`. */
function* dataOfSecrets(text: string): Generator<Span> {
  for (const { 0: data, index } of text.matchAll(FLOW_DATA)) {
    const end = index + data.length;
    const around = text.slice(Math.max(0, index - MAX_ITEM), end + MAX_ITEM);
    if (data.startsWith('stringData') || SECRET_KIND.test(around)) yield { start: index, end };
  }
}

export const BLOCK_OF_DATA = /^( *)(?:data|stringData):(?: *\n\1 .*)+/gm;

/** The data in block style, if a text has a Secret. A here-document computes such values with substitutions. */
export const blocksOfSecretData = (text: string): Span[] =>
  SECRET_KIND.test(text) ? [...text.matchAll(BLOCK_OF_DATA)].map(({ 0: data, index }) => ({ start: index, end: index + data.length })) : [];

const ANY_KEY = new RegExp(String.raw`(?<![\w.-])([\w.-]+)(?:${QUOTE}[ \t]*:[ \t]*|:[ \t]+)`, 'g');
const OF_OPERATION = /^(?:op|path|from)$/;

/** Each scalar in a part of a text, apart from those that describe an operation of a JSON patch. */
function* scalarsIn(text: string, { start, end }: Span): Generator<Span> {
  const part = text.slice(start, end);
  const hasOperations = /^\s*[[-]/.test(part);
  for (const { 0: key, 1: name, index } of part.matchAll(ANY_KEY)) {
    const value = hasOperations && OF_OPERATION.test(name!) ? undefined : scalarAt(part, index + key.length);
    if (value) yield { start: start + value.start, end: start + value.end };
  }
}

export function* patchValues(text: string): Generator<Span> {
  if (text.includes('value')) yield* labelledValues(text);
  if (text.includes('--')) yield* listedArguments(text);
  if (text.includes('patch')) for (const patch of patchesOfSecrets(text)) yield* scalarsIn(text, patch);
  if (text.includes('ata')) for (const data of dataOfSecrets(text)) yield* scalarsIn(text, data);
}
