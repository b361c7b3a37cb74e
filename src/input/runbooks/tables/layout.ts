/** Finds the header of a step table and what its columns mean: by their titles where these are known, and otherwise by their cells. */
import type { Inventory } from '../../../model/inventory.js';
import { namedTarget } from '../markdown/prose/targets.js';
import { type CellKind, kindOfCell, mentionsDisruption } from './cells.js';
import { type Column, type Columns, columnsOf, filledCells, headerIndex, headerWidth, type Row, titlesOf } from './columns.js';
import { holdsSteps, inferColumns, samplesOf } from './inferred-columns.js';

export interface Layout {
  /** Absent if the table starts with its first step. */
  readonly header: Row | undefined;
  readonly columns: Columns;
  /** The columns that were identified by their cells. */
  readonly inferred: readonly Column[];
}

export const NO_STEPS = 'expected a column of actions or commands, or a header row with a title such as Action, Task or 操作';

/** A header with unknown titles is looked for in this many rows. */
const HEAD_ROWS = 50;

/** The layout of the rows below a header. Undefined if they are not steps. */
export function layoutBelow(header: Row | undefined, body: readonly Row[], inventory: Inventory, isWholeFile: boolean): Layout | undefined {
  const byTitles = header && columnsOf(header);
  const titled = byTitles ?? (header ? titlesOf(header) : {});
  const samples = samplesOf(body, inventory);
  const inferred = inferColumns(titled, samples, inventory);
  const columns = { ...titled, ...inferred };
  if (!byTitles && !holdsSteps(columns, samples, inventory, isWholeFile)) return undefined;
  return { header, columns, inferred: (Object.keys(inferred) as Column[]).filter((column) => inferred[column] !== titled[column]) };
}

/** Where the rows of steps start, if no title names an action column. The row above them, if any, is the header. */
function startByCells(rows: readonly Row[], inventory: Inventory): number {
  const mayBeTitle = (text: string): boolean =>
    !(['number', 'date', 'time', 'command'] as CellKind[]).includes(kindOfCell(text, inventory)) && !namedTarget(text, inventory);
  const head = rows.slice(0, HEAD_ROWS).map((row) => {
    const cells = filledCells(row).map((text) => text.slice(0, 200));
    const isHeader = cells.every(mayBeTitle);
    return { cells, isHeader, titles: Object.keys(titlesOf(row)).length };
  });
  const width = Math.max(0, ...head.map(({ cells }) => cells.length));
  // A title above the table may name nodes or a disruption too, but has fewer cells.
  const step = head.findIndex(({ cells, isHeader }) => !isHeader && cells.length >= Math.min(2, width) && cells.some(mentionsDisruption));
  const candidates = head
    .slice(0, step < 0 ? undefined : step)
    .filter(({ isHeader, cells }) => isHeader && !cells.every(mentionsDisruption));
  const scoreOf = ({ cells, titles }: (typeof head)[number]): number => cells.length + titles;
  const best = candidates.filter((one) => scoreOf(one) === Math.max(...candidates.map(scoreOf)));
  const header = best.findLast((one) => /^\d/.test(head[head.indexOf(one) + 1]?.cells[0] ?? '')) ?? best[0];
  return header ? head.indexOf(header) + 1 : 0;
}

/** The layout of a table, and the index of its first row of steps. `isWholeFile`: the user has named this very table as a plan. */
export function findLayout(rows: readonly Row[], inventory: Inventory, isWholeFile: boolean): [Layout, number] | undefined {
  const index = headerIndex(rows);
  // One known title among other cells, below the first row, is a label in a list of particulars.
  const isTitled = index === 0 || (index > 0 && (headerWidth(rows[index]) > 1 || filledCells(rows[index]!).length === 1));
  const start = isTitled ? index + 1 : startByCells(rows, inventory);
  const layout = layoutBelow(rows[start - 1], rows.slice(start), inventory, isWholeFile);
  return layout && [layout, start];
}
