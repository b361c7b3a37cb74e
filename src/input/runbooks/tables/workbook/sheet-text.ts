/**
 * A workbook as text, so that it is located and shown like any other runbook. The workbook's own text lists its sheets. Each sheet is a
 * file named `change.xlsx#Sheet`, in which line N is row N and tabs separate the cells.
 */
import { sheetFile } from '../../../../source/sheets.js';
import type { Input } from '../../../read/fragment.js';
import type { Row } from '../columns.js';

export interface Sheet {
  readonly name: string;
  readonly isHidden: boolean;
  /** By row index. Empty rows are absent. */
  readonly rows: ReadonlyMap<number, { readonly cells: readonly (string | undefined)[]; readonly isHidden: boolean }>;
}

const LINE_BREAK = '⏎';
const HIDDEN = '\t⟨hidden⟩';

const onOneLine = (text: string | undefined): string =>
  (text ?? '')
    .trim()
    .replaceAll(/\r\n?|\n/g, LINE_BREAK)
    .replaceAll(/[\t\u00A0]/g, ' ');

/** The text of the workbook, and that of each sheet by its file name. */
export function workbookTexts(file: string, sheets: readonly Sheet[]): { text: string; sheets: ReadonlyMap<string, string> } {
  const textOf = ({ rows, isHidden }: Sheet): string => {
    const lines: string[] = [];
    for (const [index, row] of rows) lines[index] = Array.from(row.cells, onOneLine).join('\t') + (isHidden || row.isHidden ? HIDDEN : '');
    return lines.join('\n');
  };
  return {
    text: sheets.map(({ name }) => onOneLine(name)).join('\n'),
    sheets: new Map(sheets.map((sheet) => [sheetFile(file, onOneLine(sheet.name)), textOf(sheet)])),
  };
}

/** The rows of a sheet that are not empty. */
export function sheetRows({ file, text }: Input): Row[] {
  return [...text.matchAll(/[^\n]+/g)].map(({ index, 0: line }) => {
    const isHidden = line.endsWith(HIDDEN);
    const content = isHidden ? line.slice(0, -HIDDEN.length) : line;
    let start = index;
    const cells = content.split('\t').map((cell) => {
      const at = { file, start, end: start + cell.length };
      start = at.end + 1;
      return { at, text: cell.replaceAll(LINE_BREAK, '\n') };
    });
    return { at: { file, start: index, end: index + content.length }, cells, isHidden };
  });
}
