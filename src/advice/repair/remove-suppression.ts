import type { Place } from '../../model/place.js';
import type { Source } from '../../source/source.js';
import { applyEdits, type Edit, type EditFailure, editFailure, eolOf, lineEnd, lineStart } from './edit.js';
import { removeItem } from './sequence.js';

/**
 * Removes a list entry (`/0/ignores/2`, or a field of it) and its comments from a configuration, and the list's key if it becomes empty.
 */
export function withoutEntry(source: Source, place: Place): string | EditFailure {
  const pointer = place.pointer.replace(/\/rule$/, '');
  const [, list] = /^(.+)\/\d+$/.exec(pointer) ?? [];
  if (list === undefined) return editFailure(`${pointer} in ${source.file} is not a list entry`);
  const { text } = source;
  const known = (index: number): boolean => {
    const { start, end } = source.locate(`${list}/${index}`);
    const whole = source.locate(list);
    return end > start && (start !== whole.start || end !== whole.end);
  };
  const alone = pointer.endsWith('/0') && !known(1);
  const outcome = removeItem({ source, syntax: 'yaml' }, pointer);
  if ('trouble' in outcome) return outcome;
  if (!alone) return applyEdits(text, outcome.edits)!;
  const key = source.locate(list, true);
  const start = lineStart(text, key.start);
  if (!/^\s*$/.test(text.slice(start, key.start))) return editFailure(`${source.file} uses YAML flow style: remove the entry manually`);
  const end = Math.max(lineEnd(text, source.locate(list).end), ...outcome.edits.map((edit) => edit.end));
  const rest = text.slice(0, start) + text.slice(end);
  // An empty file would be rejected as truncated.
  return /^\s*$/.test(rest) ? `${text.slice(key.start, key.end)}: []${eolOf(text)}` : rest;
}

/** Removes the comment at a place, and its line if nothing else is on it. Undefined if there is no comment. */
export function withoutComment(source: Source, place: Place): Edit | undefined {
  const { text, file } = source;
  const at = source.locate(place.pointer, place.key);
  const comment = source.comments().find(({ span }) => span.start <= at.start && at.start < span.end);
  if (!comment) return undefined;
  const { start, end } = comment.span;
  const before = text.slice(lineStart(text, start), start);
  if (/^[ \t]*$/.test(before)) return { file, start: lineStart(text, start), end: lineEnd(text, end), text: '' };
  return { file, start: start - (before.length - before.trimEnd().length), end, text: '' };
}
