/** The table of a runbook's unconfirmed guesses, and the statuses of its lines. */
import type { GuessSummary, LineReading } from '../../model/reading.js';
import { hang } from '../text/wrap.js';
import { type Column, tableText } from '../text/table.js';

export interface GuessRow {
  readonly file: string;
  readonly line: number;
  readonly guess: GuessSummary;
}

const COLUMNS = ['line', 'action', 'nodes', 'pace'].map((head): Column => ({ head, overflow: 'cut' }));

const cellsOf = (position: string, { action, nodes, pace, reason, setAside }: GuessSummary): string[] => [
  position,
  setAside ? `not a step (${reason}): ${action}` : action,
  nodes ?? '-',
  pace ?? '-',
];

/** A heading row and one row per guess. The widest column is cut until the table fits. */
export function guessTable(rows: readonly GuessRow[], columns: number): string[] {
  const hasOneFile = rows.every(({ file }) => file === rows[0]!.file);
  // The name of an included file, or of a workbook's sheet.
  const positionOf = ({ file, line: number }: GuessRow): string => (hasOneFile ? `${number}` : `${file.split(/[/#]/).at(-1)}:${number}`);
  return tableText({ columns: COLUMNS, rows: rows.map((row) => ({ cells: cellsOf(positionOf(row), row.guess) })) }, { width: columns });
}

const STATUSES: readonly LineReading['status'][] = ['read', 'guessed', 'skipped', 'not understood'];

/** The number of lines with each status, then each skipped line with its reason. */
export function lineStatusText(all: readonly LineReading[], columns: number): string[] {
  const lines = all.filter(({ reading, reason }) => reading !== 'unreached' || reason !== undefined);
  if (lines.length === 0) return [];
  const counts = STATUSES.map((wanted) => `${lines.filter(({ status }) => status === wanted).length} ${wanted}`);
  return [
    `Runbook lines: ${counts.join(', ')}.`,
    ...lines
      .filter(({ status }) => status === 'skipped')
      .flatMap(({ file, line: number, reason }) => hang('  ', `skipped ${file}:${number}: ${reason}`, columns, 4)),
  ];
}
