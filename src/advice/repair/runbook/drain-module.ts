/** The flags of `kubectl drain` as the parameters of the module `k8s_drain` (kubernetes.core, plugins/modules/k8s_drain.py). */
import type { OptionEdit } from '../../../model/mistake.js';
import type { Source, Span } from '../../../source/source.js';
import { type Edit, insertLines, lineEnd, lineStart } from '../edit.js';

const FLAG = /--(?:ignore-daemonsets|delete-emptydir-data|disable-eviction|force|grace-period)\b/g;

const parameterOf = (flag: string): string => (flag === '--grace-period' ? 'terminate_grace_period' : flag.slice(2).replaceAll('-', '_'));

export const isDrainModule = (task: string): boolean => /^[ -]*(?:\w+\.)*k8s_drain:/m.test(task);

export const inModuleTerms = (words: string): string =>
  words.replace('kubectl refuses', 'k8s_drain refuses').replace(FLAG, (flag) => `delete_options.${parameterOf(flag)}`);

/** Puts entries first in the mapping of a key, in its own style. */
function prepended(source: Source, task: Span, key: string, entries: readonly string[]): Edit[] {
  const { file, text } = source;
  const found = new RegExp(String.raw`\b${key}:(?:(?<flow> *\{ *)|[ \t]*\r?\n(?<indent> +))`).exec(text.slice(task.start, task.end));
  if (!found) return [];
  const end = task.start + found.index + found[0].length;
  const { flow, indent } = found.groups!;
  return flow ? [{ file, start: end, end, text: `${entries.join(', ')}, ` }] : insertLines(source, lineStart(text, end), indent!, entries);
}

function removal({ file, text }: Source, task: Span, parameter: string): Edit[] {
  const found = new RegExp(String.raw`\b${parameter}: *(?:"[^"]*"|[\w-]+)(?:, *)?`).exec(text.slice(task.start, task.end));
  if (!found) return [];
  const start = task.start + found.index;
  const end = start + found[0].length;
  const line = { start: lineStart(text, start), end: lineEnd(text, end) };
  const hasOwnLine = text.slice(line.start, line.end).trim() === found[0];
  return [{ file, ...(hasOwnLine ? line : { start, end }), text: '' }];
}

export function drainModuleEdits(source: Source, task: Span, edit: Extract<OptionEdit, { add: string } | { remove: string }>): Edit[] {
  if ('remove' in edit) return removal(source, task, parameterOf(edit.remove));
  const flags = edit.add.split(' ');
  if (edit.add.match(FLAG)?.join() !== flags.join()) return [];
  const entries = flags.map((flag) => `${parameterOf(flag)}: true`);
  if (source.text.slice(task.start, task.end).includes('delete_options')) return prepended(source, task, 'delete_options', entries);
  return prepended(source, task, 'k8s_drain', [`delete_options: { ${entries.join(', ')} }`]);
}
