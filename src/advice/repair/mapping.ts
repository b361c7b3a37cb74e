import { token } from '../../model/place.js';
import type { Source } from '../../source/source.js';
import { type Edit, editFailure, eolOf, lineEnd, lineStart, type Outcome } from './edit.js';
import { jsonFlow, yamlFlow, yamlString } from './write.js';

export interface Editable {
  readonly source: Source;
  readonly syntax: 'yaml' | 'json';
}

export function has({ source }: Editable, pointer: string, key: string): boolean {
  const { start, end } = source.locate(`${pointer}/${token(key)}`, true);
  const text = source.text.slice(start, end);
  return text === key || text === `'${key}'` || text === JSON.stringify(key);
}

/** Sets a value below the mapping at `pointer`, keeping comments and order. A missing key is appended to its mapping. */
export function setValue(document: Editable, pointer: string, path: readonly string[], value: unknown): Outcome {
  const [key = '', ...rest] = path;
  if (rest.length > 0 && has(document, pointer, key)) return setValue(document, `${pointer}/${token(key)}`, rest, value);
  const nested = rest.toReversed().reduce<unknown>((inner, name) => ({ [name]: inner }), value);
  return has(document, pointer, key) ? replaced(document, `${pointer}/${token(key)}`, nested) : added(document, pointer, key, nested);
}

function replaced({ source, syntax }: Editable, pointer: string, value: unknown): Outcome {
  const { start, end } = source.locate(pointer);
  const old = source.text.slice(start, end);
  const behind = source.locate(pointer, true).end;
  // A block value is replaced by one line after its key, unless that would lose a comment.
  if (
    syntax === 'yaml' &&
    /^:[^\S\n]*\r?\n\s*$/.test(source.text.slice(behind, start)) &&
    !/[#&*!|>]/.test(source.text.slice(behind, end)) &&
    typeof value === 'object'
  )
    return { edits: [{ file: source.file, start: behind, end, text: `: ${yamlFlow(value)}` }] };
  // Only a colon may separate key and value: no tag, anchor or block scalar header.
  const between = source.text.slice(source.locate(pointer, true).end, start);
  if (/^[*&!]/.test(old) || /\n/.test(old) || !/^:?[^\S\n]*$/.test(between))
    return editFailure(`the value in ${source.file} cannot be edited automatically (it uses an alias, an anchor, a tag or several lines)`);
  const text =
    syntax === 'json' ? jsonFlow(value) : typeof value === 'string' && old.startsWith('"') ? JSON.stringify(value) : yamlFlow(value);
  return { edits: [{ file: source.file, start, end, text: start === end ? ` ${text}` : text }] };
}

function added({ source, syntax }: Editable, pointer: string, key: string, value: unknown): Outcome {
  const { text, file } = source;
  const { start, end } = source.locate(pointer);
  if (text[start] === '*' || text[start] === '&')
    return editFailure(`the mapping at ${file} is an alias or an anchor, which cannot be edited automatically`);
  const one = (put: Omit<Edit, 'file'>): Outcome => ({ edits: [{ file, ...put }] });
  if (text[start] === '{') {
    const entry = syntax === 'json' ? `${JSON.stringify(key)}: ${jsonFlow(value)}` : `${yamlString(key)}: ${yamlFlow(value)}`;
    const inside = text.slice(start + 1, end - 1);
    const last = start + 1 + inside.trimEnd().length;
    if (inside.trim() === '') return one({ start: start + 1, end: end - 1, text: ` ${entry} ` });
    if (/#[^\n]*$/.test(text.slice(lineStart(text, last), last)))
      return editFailure(`the mapping at ${file} ends with a comment, so nothing can be appended`);
    // In a multi-line mapping, each entry gets its own line. Only YAML allows a trailing comma.
    const gap = inside.includes('\n') ? `${eolOf(text)}${/^[ \t]*/.exec(text.slice(lineStart(text, last)))![0]}` : ' ';
    return one({ start: last, end: last, text: inside.trimEnd().endsWith(',') ? `${gap}${entry},` : `,${gap}${entry}` });
  }
  if (syntax === 'json' || end <= start) return editFailure(`there is no mapping at ${file} to add ${key} to`);
  const column = start - lineStart(text, start);
  const at = lineEnd(text, end);
  const eol = eolOf(text);
  const entry = `${' '.repeat(column)}${yamlString(key)}: ${yamlFlow(value)}`;
  return one(
    at >= text.length && !text.endsWith('\n')
      ? { start: text.length, end: text.length, text: `${eol}${entry}` }
      : { start: at, end: at, text: `${entry}${eol}` },
  );
}

/** The edit that removes a key and its value. A comment beside it stays. */
export function removeKey(document: Editable, pointer: string, key: string): Outcome {
  const { source } = document;
  const { text, file } = source;
  if (!has(document, pointer, key)) return { edits: [] };
  const { start } = source.locate(`${pointer}/${token(key)}`, true);
  const { end } = source.locate(`${pointer}/${token(key)}`);
  const cut = (from: number, to: number): Outcome => ({ edits: [{ file, start: from, end: to, text: '' }] });
  const [before, after] = [text.slice(0, start), text.slice(end)];
  if (text[source.locate(pointer).start] === '{')
    return before.trimEnd().endsWith(',') ? cut(before.lastIndexOf(','), end) : cut(start, end + /^\s*,?\s*/.exec(after)![0].length);
  const isWholeLine = (text.slice(lineStart(text, start), start) + text.slice(end, lineEnd(text, end))).trim() === '';
  return isWholeLine ? cut(lineStart(text, start), lineEnd(text, end)) : cut(start, end + /^\s*/.exec(after)![0].length);
}

export function renameKey({ source }: Editable, pointer: string, key: string, name: string): Outcome {
  const { start, end } = source.locate(`${pointer}/${token(key)}`, true);
  return { edits: [{ file: source.file, start, end, text: source.text.slice(start, end).replace(key, name) }] };
}

/** The edit that appends values to a list that has one item on each line; undefined for any other value. */
export function appendToBlockList({ source }: Editable, pointer: string, values: readonly unknown[]): Outcome | undefined {
  const { text, file } = source;
  const { start, end } = source.locate(pointer);
  const dash = /^ *- +/.exec(text.slice(lineStart(text, start), end));
  if (!dash || text[start] !== '-') return undefined;
  const at = end + /^[^\r\n]*/.exec(text.slice(end))![0].length;
  return { edits: [{ file, start: at, end: at, text: values.map((value) => eolOf(text) + dash[0] + yamlFlow(value)).join('') }] };
}
