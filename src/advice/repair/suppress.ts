import type { NarrowEntry } from '../../model/concern.js';
import { printSuppression } from '../../model/suppression.js';
import type { Source } from '../../source/source.js';
import { applyEdits, combineEdits, type Edit, type EditFailure, editFailure, eolOf, lineEnd, lineStart } from './edit.js';
import { insertItem } from './sequence.js';
import { yamlFlow } from './write.js';

/** An accepted finding: the rule, the reason and the expiry. */
export interface Ignore extends NarrowEntry {
  readonly reason: string;
  readonly owner?: string;
  readonly ticket?: string;
  /** The last day on which it applies, such as 2027-01-31. */
  readonly until?: string;
}

/** Appends `ignores` entries to a configuration, creating it if necessary. Dates are quoted, so that they stay strings. */
export const ignoreInConfig = (source: Source | undefined, ...ignores: readonly Ignore[]): string | EditFailure =>
  appendToConfig(
    source,
    'ignores',
    ignores.map((ignore) => ({ ...ignore })),
  );

/** The lists of a configuration that can be extended, each with a key that all of its entries have. */
const REQUIRED_KEYS = { ignores: 'rule', tolerate: 'reason', workloads: 'name', commands: 'does' } as const;

/** The text of a configuration with entries appended to a list. The list and the file are created if necessary. */
export function appendToConfig(
  source: Source | undefined,
  list: keyof typeof REQUIRED_KEYS,
  entries: readonly Readonly<Record<string, unknown>>[],
): string | EditFailure {
  if (source === undefined || source.text.trim() === '') return `${list}:\n${lines(entries, '  ', '\n')}`;
  const { text } = source;
  const eol = eolOf(text);
  const key = source.locate(`/0/${list}`, true);
  if (text.slice(key.start, key.end).replace(/["']/g, '') !== list) {
    if (/^\s*[{[]/.test(text)) return editFailure(`${source.file} uses YAML flow style: add the entry manually`);
    return `${text.endsWith('\n') ? text : text + eol}${list}:${eol}${lines(entries, '  ', eol)}`;
  }
  let count = 0;
  const exists = (index: number) => {
    const item = source.locate(`/0/${list}/${index}/${REQUIRED_KEYS[list]}`, true);
    return text.slice(item.start, item.end).replace(/["']/g, '') === REQUIRED_KEYS[list];
  };
  while (exists(count)) count++;
  if (count === 0) {
    const value = source.locate(`/0/${list}`);
    if (!/^\[\s*\]$/.test(text.slice(value.start, value.end)) && value.start !== value.end)
      return editFailure(`${list} in ${source.file} uses syntax that cannot be edited automatically`);
    const column = ' '.repeat(key.start - lineStart(text, key.start) + 2);
    return `${text.slice(0, key.end)}:${eol}${lines(entries, column, eol).trimEnd()}${text.slice(Math.max(value.end, key.end + 1))}`;
  }
  const outcome = combineEdits(entries.map((entry) => insertItem({ source, syntax: 'yaml' }, `/0/${list}/${count - 1}`, 'after', entry)));
  return 'trouble' in outcome ? outcome : applyEdits(text, outcome.edits)!;
}

const lines = (entries: readonly Readonly<Record<string, unknown>>[], pad: string, eol: string): string =>
  entries.map((entry) => `${pad}- ${yamlFlow(entry)}${eol}`).join('');

export const ignoreComment = ({ rule, ...fields }: Ignore): string => `# ${printSuppression({ rules: [rule], ...fields })}`;

/** Inserts that comment above the line of an offset, with the same indentation. JSON has no comments. */
export function ignoreInDocument(source: Source, syntax: string, offset: number, ignore: Ignore): Edit | EditFailure {
  if (syntax !== 'yaml')
    return editFailure(
      'ignore comments are added only to YAML documents, because a new dump would lose them: accept it in the configuration',
    );
  const at = lineStart(source.text, offset);
  // Inside a block scalar, the comment would become part of the value.
  const inside = /[|>][-+0-9]*\s*$/.test(source.text.slice(lineStart(source.text, at - 1), at).trimEnd());
  if (inside) return editFailure('the line is inside a string, which cannot contain comments: accept it in the configuration');
  const indent = /^[ \t]*/.exec(source.text.slice(at, lineEnd(source.text, at + 1)))![0];
  return { file: source.file, start: at, end: at, text: `${indent}${ignoreComment(ignore)}${eolOf(source.text)}` };
}
