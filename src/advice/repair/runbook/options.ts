/** Adds an option to a command of a runbook, removes one, or raises a timeout. The rest of the command stays as it is. */
import { milliseconds } from '../../../model/duration.js';
import type { OptionEdit } from '../../../model/mistake.js';
import type { Source, Span } from '../../../source/source.js';
import type { Edit } from '../edit.js';

/** A literal limit: of `--timeout`, of `timeout`, or of an argument of a module. A bare number is seconds. */
const LIMIT = /(?<=(?:--timeout[= ]|(?<![\w-])timeout +|\b(?:\w+_)?timeout(?:: +|=))["']?)\d+(?:m?s|m|h)?(?![\w.])/g;

/** One word of a shell or of a template. */
const VALUE = String.raw`(?:"[^"\n]*"|'[^'\n]*'|\{\{.*?\}\}|[\w${'$'}{}:-]+)`;

function limitEdits({ file, text }: Source, { start, end }: Span, limit: number, raisedTo: number): Edit[] {
  const isBare = (value: string): boolean => /^\d+$/.test(value);
  const lengthOf = (value: string): number | undefined => milliseconds(isBare(value) ? `${value}s` : value);
  const [found, ...others] = [...text.slice(start, end).matchAll(LIMIT)].filter(([value]) => lengthOf(value) === limit);
  if (!found || others.length > 0) return [];
  const from = start + found.index;
  return [{ file, start: from, end: from + found[0].length, text: isBare(found[0]) ? `${raisedTo / 1000}` : `${raisedTo / 60_000}m` }];
}

/** No edits unless the text has the option, the subcommand or the limit exactly once. */
export function optionEdits(source: Source, span: Span, edit: Exclude<OptionEdit, { move: string }>): Edit[] {
  if ('limit' in edit) return limitEdits(source, span, edit.limit, edit.raisedTo);
  const { file, text } = source;
  const { start, end } = span;
  const pattern =
    'remove' in edit
      ? new RegExp(String.raw`(?:[ \t]+\\\r?\n)?[ \t]+${edit.remove}(?:${edit.hasValue ? '(?:=| +)' : '='}${VALUE})?(?![\w=-])`, 'g')
      : new RegExp(String.raw`(?<=\b(?:kubectl|oc|helm)\b.* ${edit.after})(?= )`, 'g');
  const [found, ...others] = text.slice(start, end).matchAll(pattern);
  if (!found || others.length > 0) return [];
  const from = start + found.index;
  return [{ file, start: from, end: from + found[0].length, text: 'add' in edit ? ` ${edit.add}` : '' }];
}
