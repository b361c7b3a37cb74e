/** Adds an option to a command of a runbook, or removes one. The rest of the command stays as it is. */
import type { OptionEdit } from '../../../model/mistake.js';
import type { Source, Span } from '../../../source/source.js';
import type { Edit } from '../edit.js';

/** No edits unless the text has the option, or the subcommand, exactly once. */
export function optionEdits({ file, text }: Source, { start, end }: Span, edit: OptionEdit): Edit[] {
  const pattern =
    'remove' in edit
      ? new RegExp(String.raw`(?:[ \t]+\\\r?\n)?[ \t]+${edit.remove}(?:${edit.hasValue ? '[= ]' : '='}[\w-]+)?(?![\w=-])`, 'g')
      : new RegExp(String.raw`(?<=\b(?:kubectl|oc|helm)\b.* ${edit.after})(?= )`, 'g');
  const [found, ...others] = text.slice(start, end).matchAll(pattern);
  if (!found || others.length > 0) return [];
  const from = start + found.index;
  return [{ file, start: from, end: from + found[0].length, text: 'add' in edit ? ` ${edit.add}` : '' }];
}
