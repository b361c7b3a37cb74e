/** The rendered diff of an object as lines that start with `-`, `+` or a space. They are escaped, and safe to print. */
import type { FieldDiff, ObjectDiff } from '../../model/merge.js';
import { isEqual } from '../../model/values.js';
import { yamlLines } from '../../source/yaml/write.js';
import { inert } from '../../model/escape.js';
import { present } from './escape.js';
import { type Change, changes } from './line-diff.js';

/** Pairing lines takes quadratic time, so a longer stretch of changed lines is shown as removed and added. */
const MAX_PAIRED = 2000;
const CONTEXT = 2;
/** How much of a long line is kept before the first character that differs. */
const LEAD = 40;

const linesOf = (value: unknown): string[] =>
  typeof value === 'string' && value.includes('\n') ? value.replace(/\n$/, '').split('\n') : yamlLines(value);

const marked = (kind: '-' | '+', lines: readonly string[]): Change[] => lines.map((text) => ({ kind, text }));

function lineChanges(before: readonly string[], after: readonly string[]): Change[] {
  const most = Math.min(before.length, after.length);
  let [start, end] = [0, 0];
  while (start < most && before[start] === after[start]) start++;
  while (start + end < most && before.at(-1 - end) === after.at(-1 - end)) end++;
  const inner = (lines: readonly string[], context: number): string[] =>
    lines.slice(Math.max(0, start - context), lines.length - Math.max(0, end - context));
  const [old, now] = [inner(before, CONTEXT), inner(after, CONTEXT)];
  const unshared = new Set([...old, ...now]).size * 2 - new Set(old).size - new Set(now).size;
  return unshared > MAX_PAIRED ? [...marked('-', inner(before, 0)), ...marked('+', inner(after, 0))] : changes(old, now);
}

function fieldChanges({ path, before, after }: FieldDiff): Change[] {
  const indented = (own: readonly Change[]): Change[] =>
    own.map(({ kind, text, differs = 0 }) => ({ kind, text: kind === 'gap' ? '  ...' : `  ${text}`, differs }));
  if (before === undefined || after === undefined) {
    const [kind, value] = before === undefined ? (['+', after] as const) : (['-', before] as const);
    const lines = linesOf(value);
    const isBlock = lines.length > 1 || (typeof value === 'object' && Object.keys(value ?? {}).length > 0);
    return isBlock ? [{ kind, text: `${path}:` }, ...indented(marked(kind, lines))] : [{ kind, text: `${path}: ${lines[0]}` }];
  }
  const own = lineChanges(linesOf(before), linesOf(after));
  if (own.length > 0) return [{ kind: ' ', text: `${path}:` }, ...indented(own)];
  return [{ kind: ' ', text: `${path}: (${isEqual(before, after) ? 'a masked value' : 'the final line break'} changes)` }];
}

/** A line of more than `width` characters is cut around its first difference. */
export function objectDiffLines({ fields }: ObjectDiff, width: number): string[] {
  return fields.flatMap(fieldChanges).map(({ kind, text, differs = 0 }) => {
    const start = text.length > width && differs > width - LEAD ? differs - LEAD : 0;
    const cut = `${start > 0 ? '  ...' : ''}${text.slice(start, start + width)}${text.length > start + width ? '...' : ''}`;
    return inert(`${kind === 'gap' ? ' ' : kind} ${present(cut, 0)}`);
  });
}
