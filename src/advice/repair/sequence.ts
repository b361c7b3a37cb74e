import type { Json } from '../../model/values.js';
import type { Span } from '../../source/source.js';
import { applyEdits, type Edit, editFailure, eolOf, lineEnd, lineStart, type Outcome } from './edit.js';
import type { Editable } from './mapping.js';
import { jsonFlow, listItem, yamlFlow, yamlLines } from './write.js';

/** A list item in the source. For a `block` item, `start` and `end` cover whole lines, including its comments. */
interface Item extends Span {
  readonly block: boolean;
  readonly column: number;
  /** Written in braces on one line. */
  readonly flow: boolean;
}

function itemAt({ source, syntax }: Editable, pointer: string): Item | undefined {
  const { text } = source;
  const span = source.locate(pointer);
  const begin = lineStart(text, span.start);
  const flow = text[span.start] === '{';
  const dash = /^( *)- *(?:&\S+ +)?$/.exec(text.slice(begin, span.start));
  // The dash may be on a line of its own.
  const above =
    dash || !/^\s*$/.test(text.slice(begin, span.start))
      ? null
      : /(?:^|\n)( *)-[ \t]*(?:&\S+[ \t]*)?(?:#[^\n]*)?\r?\n\s*$/.exec(text.slice(0, begin + 1).replace(/[^\n]$/, ''));
  if (syntax === 'yaml' && (dash || above)) {
    const first = dash ? begin : above!.index + (text[above!.index] === '\n' ? 1 : 0);
    const column = (dash ?? above)![1]!.length;
    return { block: true, flow, column, start: withComments(text, first, column), end: lineEnd(text, span.end) };
  }
  return flow ? { block: false, flow, column: 0, ...span } : undefined;
}

/** Comment lines directly above an item belong to it, unless they are indented less than its dash. */
function withComments(text: string, first: number, column: number): number {
  let start = first;
  while (start > 0) {
    const above = lineStart(text, start - 1);
    const comment = /^( *)#/.exec(text.slice(above, start));
    if (!comment || comment[1]!.length < column) break;
    start = above;
  }
  return start;
}

/** An item to insert: a new object, which may end with a list of items, or the edited text of an existing item. */
export type NewItem =
  | { readonly fields: Json; readonly list?: { readonly key: string; readonly items: readonly NewItem[] } }
  | { readonly copyOf: string; readonly edits: readonly Edit[] };

/** The lines of an existing item with edits made, without its indentation. */
function copiedLines(document: Editable, pointer: string, edits: readonly Edit[], style: Item): string[] | undefined {
  const item = itemAt(document, pointer);
  if (!item || (item.block && !style.block)) return undefined;
  const shifted = edits.map((edit) => ({ ...edit, start: edit.start - item.start, end: edit.end - item.start }));
  const lines = applyEdits(document.source.text.slice(item.start, item.end), shifted)
    ?.replace(/\r?\n$/, '')
    .split(/\r?\n/);
  if (style.block && !item.block) return lines && listItem(lines);
  return lines?.map((line) => line.replace(new RegExp(`^ {0,${item.column}}`), ''));
}

const indented = (lines: readonly string[], columns: number): string[] => lines.map((line) => line && ' '.repeat(columns) + line);

function linesOf(document: Editable, item: NewItem, style: Item): string[] | undefined {
  if ('copyOf' in item) return copiedLines(document, item.copyOf, item.edits, style);
  const { fields, list } = item;
  const flow = document.syntax === 'json' ? jsonFlow : yamlFlow;
  if (!list) return style.block ? listItem(style.flow ? [flow(fields)] : yamlLines(fields)) : [flow(fields)];
  const inner = list.items.map((one) => linesOf(document, one, style));
  if (!inner.every((lines) => lines !== undefined)) return undefined;
  if (style.block) return listItem([...yamlLines(fields), `${list.key}:`, ...indented(inner.flat(), 2)]);
  const items = inner.map((lines) => lines.join(eolOf(document.source.text))).join(', ');
  return [flow({ ...fields, [list.key]: [] }).replace(/\[\] }$/, () => `[${items}] }`)];
}

/** Inserts an item before, after or in place of the item at `pointer`, in that item's style. */
export function placeItem(document: Editable, pointer: string, where: 'before' | 'after' | 'instead', added: NewItem): Outcome {
  const { text, file } = document.source;
  const item = itemAt(document, pointer);
  const lines = item && linesOf(document, added, item);
  if (!item || !lines) return editFailure(`the list in ${file} uses syntax that cannot be edited automatically`);
  const eol = eolOf(text);
  const words = indented(lines, item.column).join(eol);
  const put = (start: number, inserted: string, end = start): Outcome => ({ edits: [{ file, start, end, text: inserted }] });
  const separator = item.block ? eol : `,${gapAt(text, item)}`;
  const endsLine = item.block && text[item.end - 1] === '\n';
  if (where === 'instead') return put(item.start, endsLine ? words + eol : words, item.end);
  if (where === 'before') return put(item.start, words + separator);
  return put(item.end, endsLine ? words + eol : separator + words);
}

export const insertItem = (document: Editable, pointer: string, where: 'before' | 'after', fields: Json): Outcome =>
  placeItem(document, pointer, where, { fields });

/** The separator of a flow sequence, with a line break and indentation if the item starts a line. */
function gapAt(text: string, { start }: Span): string {
  const begin = lineStart(text, start);
  const lead = text.slice(begin, start);
  return /^\s*$/.test(lead) ? `${eolOf(text)}${lead}` : ' ';
}

/** Moves the item at `pointer`, with its comments, before or after another item of the same list. */
export function moveItem(document: Editable, pointer: string, where: 'before' | 'after', beside: string): Outcome {
  const { source } = document;
  const { text, file } = source;
  const [item, other] = [itemAt(document, pointer), itemAt(document, beside)];
  if (!item || !other || item.block !== other.block)
    return editFailure(`the list in ${file} uses syntax that cannot be edited automatically`);
  const cut = removal(text, item);
  if (item.block) {
    const whole = text.slice(item.start, item.end);
    const words = whole.endsWith('\n') ? whole : whole + eolOf(text);
    const at = where === 'before' ? other.start : other.end;
    const last = at === text.length && !text.endsWith('\n');
    return {
      edits: [
        { file, ...cut, text: '' },
        { file, start: at, end: at, text: last ? eolOf(text) + words.replace(/\r?\n$/, '') : words },
      ],
    };
  }
  const words = text.slice(item.start, item.end);
  const gap = gapAt(text, other);
  const put: Edit =
    where === 'before'
      ? { file, start: other.start, end: other.start, text: `${words},${gap}` }
      : { file, start: other.end, end: other.end, text: `,${gap}${words}` };
  return { edits: [{ file, ...cut, text: '' }, put] };
}

export function removeItem(document: Editable, pointer: string): Outcome {
  const { text, file } = document.source;
  const item = itemAt(document, pointer);
  return item
    ? { edits: [{ file, ...removal(text, item), text: '' }] }
    : editFailure(`the list in ${file} uses syntax that cannot be edited automatically`);
}

/** The span of an item including one adjacent comma. */
function removal(text: string, { block, start, end }: Item): Span {
  if (block) return { start, end };
  const comma = /^\s*,\s*/.exec(text.slice(end));
  if (comma) return { start, end: end + comma[0].length };
  const before = /,\s*$/.exec(text.slice(0, start));
  return { start: before ? before.index : start, end };
}
