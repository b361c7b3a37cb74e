/** Workbooks as runbooks. */
import { readFileSync, statSync } from 'node:fs';
import type { Parsed } from '../../input/read/fragment.js';
import { openWorkbook } from '../../input/runbooks/tables/workbook/open.js';
import { isLfsPointer, UNFETCHED } from '../../source/open.js';
import { describeSystemError } from '../system/error-message.js';
import type { Unreadable } from './files.js';

/** Our own limit. It leaves room for screenshots. */
const MAX_FILE_MIB = 100;

export interface Workbook {
  readonly text: string;
  /** The text of each sheet, by its file name. */
  readonly sheets: ReadonlyMap<string, string>;
}

export function readWorkbook(file: string): Workbook | Unreadable {
  let bytes: Buffer;
  try {
    if (statSync(file).size > MAX_FILE_MIB * 1024 ** 2) return { file, why: `a workbook may have at most ${MAX_FILE_MIB} MiB` };
    bytes = readFileSync(file);
  } catch (error) {
    return { file, why: describeSystemError(error) };
  }
  const workbook = isLfsPointer(bytes.toString('latin1', 0, 100)) ? UNFETCHED : openWorkbook(file, bytes);
  return typeof workbook === 'string' ? { file, why: workbook } : workbook;
}

/** Lets the runbook read its sheets like included files. */
export function withSheets(parsed: Parsed, { sheets }: Workbook): Parsed {
  const runbook = parsed.runbook!;
  const read = (file: string): string | undefined => sheets.get(file) ?? runbook.files.read(file);
  return { ...parsed, runbook: { ...runbook, files: { ...runbook.files, read } } };
}
