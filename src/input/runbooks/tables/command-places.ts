/** Where the commands of a row are written. */
import type { FileSpan } from '../runbook.js';
import { withoutShellDirectives } from './cells.js';
import type { Cell, Column, Row } from './columns.js';
import type { Fields } from './fields.js';
import type { Layout } from './layout.js';

/** The cells with the commands of the work, the check and the wait. */
export type CommandCells = Readonly<Record<'command' | 'check' | 'wait', Cell>>;

export function commandCellsOf({ cells, at }: Row, { columns }: Pick<Layout, 'columns'>, fields: Fields): CommandCells {
  const cellOf = (column: Column): Cell => cells[columns[column] ?? -1] ?? { at, text: '' };
  return { command: cellOf(fields.command ? 'command' : 'action'), check: cellOf('check'), wait: cellOf('wait') };
}

const QUOTED = /(?<=`)[^`]+(?=`)/g;
const LINE = /(?<=^|<br ?\/?>)(?:(?!<br ?\/?>).)+/gim;

/** The place of each of the `count` commands of a cell. If the cell has other parts too, that is the whole cell. */
export function commandPlaces({ at, written = '' }: Cell, count: number): FileSpan[] {
  // Every second match lies between two quotations.
  const quoted = [...written.matchAll(QUOTED)].filter((_, index) => index % 2 === 0);
  const parts = quoted.length > 0 ? quoted : [...written.matchAll(LINE)];
  if (parts.length !== count) return Array.from({ length: count }, () => at);
  return parts.map(({ index, 0: text }) => ({
    ...at,
    start: at.start + index,
    end: at.start + index + withoutShellDirectives(text).length,
  }));
}
