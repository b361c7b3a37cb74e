/** The one printer of tables for a terminal. Cells may hold untrusted text. */
import { sumOf } from '../../model/collections.js';
import { cells, fit, pad, shorten } from './escape.js';
import { escape } from '../../model/escape.js';
import { type Line, line, type Piece, type Style } from './paint.js';
import { wrap } from './wrap.js';

export interface Column {
  readonly head?: string;
  /** How the column gives way if the table is too wide. `middle` cuts there, for names that differ at their end. */
  readonly overflow?: 'wrap' | 'cut' | 'middle';
  readonly least?: number;
  /** Without `overflow`, a wider cell stays whole, and the rest of its row follows on the next line. */
  readonly most?: number;
  readonly isRight?: boolean;
  /** The spaces after the column. */
  readonly gap?: number;
}

export interface Row {
  readonly cells: readonly (string | Piece)[];
  /** Lines that follow the last cell. They are never wrapped, so that they can be pasted. */
  readonly below?: readonly string[];
}

export interface Table {
  readonly columns: readonly Column[];
  readonly rows: readonly Row[];
}

export interface TableLayout {
  readonly width: number;
  readonly indent?: number;
  /** The rest of a wrapped cell is cut off. */
  readonly maxLines?: number | undefined;
  readonly ellipsis?: string;
  readonly headStyle?: Style;
}

const NARROWEST = { wrap: 24, cut: 8, middle: 8 };

export const textOfCell = (cell: string | Piece): string => (typeof cell === 'string' ? cell : cell.text);

export const styled = (text: string, style: Style | undefined): Piece => line(text, style)[0]!;

const gapOf = ({ gap = 2 }: Column): number => gap;

/** The columns that give way share what the others leave. A narrow one passes the rest of its share on. */
function widthsOf({ columns, rows }: Table, width: number): number[] {
  const widths = columns.map(({ head = '', overflow, least = 0, most = Number.POSITIVE_INFINITY }, index) =>
    rows.reduce(
      (widest, row) => {
        const own = cells(escape(textOfCell(row.cells[index]!)));
        return own > most && !overflow ? widest : Math.max(widest, Math.min(own, most));
      },
      Math.max(least, cells(escape(head))),
    ),
  );
  const flexible = [...columns.keys()].filter((index) => columns[index]!.overflow).sort((a, b) => widths[a]! - widths[b]!);
  let room = width - sumOf(columns.slice(0, -1), gapOf) - sumOf(widths.keys(), (index) => (columns[index]!.overflow ? 0 : widths[index]!));
  for (const [position, index] of flexible.entries()) {
    const { overflow, least = NARROWEST[overflow!] } = columns[index]!;
    widths[index] = Math.min(widths[index]!, Math.max(least, Math.floor(room / (flexible.length - position))));
    room -= widths[index];
  }
  return widths;
}

function cutMiddle(text: string, room: number, ellipsis: string): string {
  const head = fit(text, Math.floor((room - cells(ellipsis)) / 3));
  const reverse = (part: string): string => Array.from(part).reverse().join('');
  return head + ellipsis + reverse(fit(reverse(text), room - cells(head + ellipsis)));
}

/** The lines of the heading, if a column has one, and those of each row. */
export function layOutTable(table: Table, layout: TableLayout): { readonly head: Line[]; readonly rows: Line[][] } {
  const { columns } = table;
  const { width, indent = 0, maxLines = Number.POSITIVE_INFINITY, ellipsis = '...', headStyle = 'bold' } = layout;
  const widths = widthsOf(table, width - indent);
  const starts = columns.map((_, index) => indent + sumOf(columns.slice(0, index).keys(), (at) => widths[at]! + gapOf(columns[at]!)));

  function partsOf(cell: string | Piece, index: number): string[] {
    const [{ overflow, isRight }, room, text] = [columns[index]!, widths[index]!, escape(textOfCell(cell))];
    if (cells(text) <= room) return [isRight && text !== '' ? ' '.repeat(room - cells(text)) + text : text];
    if (overflow === 'cut' || overflow === 'middle') return [(overflow === 'cut' ? shorten : cutMiddle)(text, room, ellipsis)];
    const rest = Math.max(room, width - starts[index]!);
    const parts = wrap(text, overflow ? room : rest, rest);
    return parts.length > maxLines
      ? [...parts.slice(0, maxLines - 1), shorten(parts.slice(maxLines - 1).join(' '), room, ellipsis)]
      : parts;
  }

  function linesOf(row: Row): Line[] {
    const parts = row.cells.map(partsOf);
    const lines: Line[] = [];
    while (parts.some((own) => own.some(Boolean))) {
      const overlong = parts.findIndex(([first = ''], index) => cells(first) > widths[index]!);
      const texts = parts.slice(0, overlong < 0 ? undefined : overlong + 1).map((own) => own.shift() ?? '');
      const last = texts.findLastIndex(Boolean);
      const pieces = texts.slice(0, last + 1).map((text, index) => {
        const cell = row.cells[index]!;
        return styled(
          index === last ? text : pad(text, starts[index + 1]! - starts[index]!),
          typeof cell === 'string' ? undefined : cell.style,
        );
      });
      lines.push(indent > 0 ? [{ text: ' '.repeat(indent) }, ...pieces] : pieces);
    }
    const lineBelow = (text: string): Line => line(pad('', Math.max(2, Math.min(starts.at(-1)!, width - cells(text)))) + text, 'dim');
    return [...lines, ...(row.below ?? []).map((text) => lineBelow(escape(text)))];
  }

  return { head: linesOf({ cells: columns.map(({ head = '' }) => styled(head, headStyle)) }), rows: table.rows.map(linesOf) };
}

export function tableLines(table: Table, layout: TableLayout): Line[] {
  const { head, rows } = layOutTable(table, layout);
  return [...head, ...rows.flat()];
}

/** The lines without their styles. */
export const tableText = (table: Table, layout: TableLayout): string[] =>
  tableLines(table, layout).map((pieces) => pieces.map(({ text }) => text).join(''));
