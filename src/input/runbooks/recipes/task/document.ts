/** The YAML of a Taskfile, with source positions. */
import { token } from '../../../../model/place.js';
import { isList } from '../../../../model/values.js';
import type { Source, Span } from '../../../../source/source.js';
import type { FileSpan } from '../../runbook.js';
import { parsedOnce } from '../files.js';
import type { Host } from '../host.js';
import { isMapping, member } from './functions.js';

export interface Entry {
  readonly value: unknown;
  readonly source: Source;
  readonly pointer: string;
}

export const parseTaskfile = parsedOnce(({ file, text }, host): Entry => {
  const parsed = host.parseYaml(file, text);
  if (!parsed || !isMapping(parsed.value))
    return host.refuse({ file, start: 0, end: Math.min(1, text.length) }, 'this Taskfile is invalid');
  return { ...parsed, pointer: '/0' };
});

export const child = ({ value, source, pointer }: Entry, key: string | number): Entry => ({
  value: isMapping(value) || (isList(value) && typeof key === 'number') ? member(value, key) : undefined,
  source,
  pointer: `${pointer}/${token(key)}`,
});

export const isPresent = ({ value }: Entry): boolean => value !== undefined && value !== null;
export const spanOf = ({ source, pointer }: Entry): FileSpan => ({ file: source.file, ...source.locate(pointer) });
export const entriesOf = (entry: Entry): [string, Entry][] =>
  Object.keys(isMapping(entry.value) ? entry.value : {}).map((key) => [key, child(entry, key)]);
/** A single value counts as a list of one. */
export const itemsOf = (entry: Entry): Entry[] =>
  (isList(entry.value) ? entry.value.map((_, index) => child(entry, index)) : [entry]).filter(isPresent);

/** Refuses a value that is no scalar. */
export function textOf(host: Host, entry: Entry): string {
  const { value } = entry;
  if (typeof value === 'string' || typeof value === 'number' || typeof value === 'boolean') return `${value}`;
  return isPresent(entry) ? host.refuse(spanOf(entry), 'expected a string') : '';
}

/** Refuses a mapping with any other key. */
export function checkKeys(host: Host, entry: Entry, keys: RegExp): void {
  for (const [key, value] of entriesOf(entry)) if (!keys.test(key)) host.refuse(spanOf(value), `the field ${key} is not supported`);
}

/** Maps spans of a string to the file, where it may be quoted, folded or indented. */
export function locatorOf(entry: Entry, text: string): (span: Span) => FileSpan {
  const at = spanOf(entry);
  const written = entry.source.text.slice(at.start, at.end);
  const offsets: number[] = [];
  let position = /^[|>].*/.exec(written)?.[0].length ?? 0;
  for (const character of text.split('')) {
    const found = /\s/.test(character) ? position : written.indexOf(character, position);
    if (found < 0) return () => at;
    offsets.push(found);
    position = found + Number(/\S/.test(character));
  }
  return ({ start, end }) => {
    const from = offsets[start] ?? position;
    return { file: at.file, start: at.start + from, end: Math.min(at.end, at.start + Math.max(from, (offsets[end - 1] ?? -1) + 1)) };
  };
}
