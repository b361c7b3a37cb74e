/** Filters and Python methods on text. Undefined stands for an unknown result. */
import { dirName, baseName } from '../../../../source/paths.js';
import { boundedRegex } from './regex.js';
import { checkSize, type Mapping, textOf } from './values.js';

export type Filters<Value, Argument = unknown> = Readonly<
  Record<string, (value: Value, args: readonly Argument[], options: Mapping) => unknown>
>;

export function join(items: readonly unknown[], separator: string): string {
  checkSize(items.length * separator.length + textOf(items).length);
  return items.map(textOf).join(separator);
}

const stripStart = (text: string, characters = ' \t\r\n'): string =>
  text.slice([...text.split(''), '\0'].findIndex((character) => !characters.includes(character)));
const stripEnd = (text: string, characters = ' \t\r\n'): string =>
  text.slice(0, text.split('').findLastIndex((character) => !characters.includes(character)) + 1);

/** The flags of a regular expression, from switches that may have been converted to text. */
export function regexFlags(ignorecase: unknown, multiline: unknown): string {
  const isOn = (value: unknown): boolean => !['', '0', 'False'].includes(textOf(value));
  return `${isOn(ignorecase) ? 'i' : ''}${isOn(multiline) ? 'm' : ''}`;
}

export const ON_TEXT: Filters<string, string | undefined> = {
  lower: (text) => text.toLowerCase(),
  upper: (text) => text.toUpperCase(),
  trim: (text, [characters]) => stripEnd(stripStart(text, characters), characters),
  lstrip: (text, [characters]) => stripStart(text, characters),
  rstrip: (text, [characters]) => stripEnd(text, characters),
  occurrences: (text, [part]) => (part ? text.split(part).length - 1 : undefined),
  format(text, args) {
    const remaining = [...args];
    checkSize(text.length + textOf(args).length);
    const result = text.replaceAll(/%[sd]|\{\}/g, () => remaining.shift() ?? '%');
    return remaining.length > 0 || /[%{]/.test(result) ? undefined : result;
  },
  replace: (text, [from = '', to = '']) => (from ? join(text.split(from), to) : undefined),
  split(text, [separator, count]) {
    if (!separator) return count === undefined ? (text.match(/\S+/g) ?? []) : undefined;
    const parts = text.split(separator);
    const limit = Number(count ?? -1);
    return limit >= 0 && limit < parts.length - 1 ? [...parts.slice(0, limit), parts.slice(limit).join(separator)] : parts;
  },
  rsplit(text, [separator, count]) {
    const parts = separator ? text.split(separator) : undefined;
    const limit = Number(count ?? -1);
    if (parts && limit === 0) return [text];
    return parts && limit > 0 && limit < parts.length - 1 ? [parts.slice(0, -limit).join(separator), ...parts.slice(-limit)] : parts;
  },
  partition(text, [separator = '']) {
    const index = text.indexOf(separator);
    return index < 0 ? [text, '', ''] : [text.slice(0, index), separator, text.slice(index + separator.length)];
  },
  removeprefix: (text, [prefix = '']) => (text.startsWith(prefix) ? text.slice(prefix.length) : text),
  removesuffix: (text, [suffix = '']) => (text.endsWith(suffix) ? text.slice(0, text.length - suffix.length) : text),
  splitext: (text) => /^(.+)(\.[^./]*)$/.exec(text)?.slice(1) ?? [text, ''],
  // A path is the same for the simulation wherever it is anchored.
  expanduser: (text) => text,
  realpath: (text) => text,
  splitlines: (text) => (text ? text.replace(/\n$/, '').split('\n') : []),
  startswith: (text, [start = '']) => text.startsWith(start),
  endswith: (text, [end = '']) => text.endsWith(end),
  find: (text, [part = '']) => text.indexOf(part),
  basename: baseName,
  dirname: dirName,

  ipwrap: (text) => (text.includes(':') ? `[${text}]` : text),
  regex_search(text, [pattern = '', ...groups], { ignorecase, multiline }) {
    const regex = boundedRegex(pattern, text, regexFlags(ignorecase, multiline));
    const numbers = groups.map((group = '') => Number(/^\\+(\d)$/.exec(group)?.[1]));
    if (!regex || numbers.some(Number.isNaN)) return undefined;
    const match = regex.exec(text);
    return match && (groups.length > 0 ? numbers.map((number) => match[number] ?? null) : match[0]);
  },
  regex_findall(text, [pattern = '', multiline, ignorecase]) {
    const regex = boundedRegex(pattern, text, `g${regexFlags(ignorecase, multiline)}`);
    return regex && [...text.matchAll(regex)].map(([whole, ...groups]) => (groups.length > 1 ? groups : (groups[0] ?? whole)));
  },
  regex_escape: (text) => text.replaceAll(/[-()[\]{}?*+|^$\\.&~# \t\n\r\v\f]/g, '\\$&'),
  urlencode: (text) => (/^[\w./+~-]*$/.test(text) ? text.replaceAll('+', '%2B') : undefined),
  regex_replace(text, [pattern = '', replacement = '', ignorecase, multiline]) {
    checkSize(text.length * replacement.length);
    const regex = boundedRegex(pattern, text, `g${regexFlags(ignorecase, multiline)}`);
    return (
      regex &&
      text.replace(
        regex,
        replacement
          .replaceAll('$', '$$$$')
          .replaceAll(/\\{1,2}(?:g<(\d)>|(\d))/g, '$$0$1$2')
          .replaceAll(/\\{1,2}g(<\w+>)/g, '$$$1')
          .replaceAll('$00', '$$&'),
      )
    );
  },
};
