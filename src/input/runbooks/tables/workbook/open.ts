/** Turns the bytes of a workbook into text. */
import { workbookTexts } from './sheet-text.js';
import readSheets from './sheetjs.js';

const startsWith = (bytes: Uint8Array, ...signature: number[]): boolean => signature.every((byte, index) => bytes[index] === byte);

/** The texts of a workbook, or why it cannot be read. */
export function openWorkbook(file: string, bytes: Uint8Array): ReturnType<typeof workbookTexts> | string {
  // An OLE compound file, which is the container of both.
  if (startsWith(bytes, 0xd0, 0xcf, 0x11, 0xe0))
    return 'it is encrypted or in the old .xls format; save it as .xlsx without a password, or as CSV';
  const sheets = readSheets(bytes);
  return typeof sheets === 'string' ? sheets : workbookTexts(file, sheets);
}
