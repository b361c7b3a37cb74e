/** Breaks a long shell statement with backslashes. */
import { parseShell, visitShell } from '../../../source/shell.js';

/** In characters, without indentation. Our own choice. */
const WIDTH = 110;

/** The offsets at which an argument starts, which is never within quoted text. */
function argumentOffsets(text: string): number[] {
  const offsets: number[] = [];
  for (const statement of parseShell(text).statements)
    visitShell(statement, (node) => {
      if (node.type === 'Command') offsets.push(...node.args.map(({ pos }) => pos));
    });
  return offsets.sort((a, b) => a - b);
}

/** `end` is appended to the last line. A single argument that is too long stays whole. */
export function continuedLines(statement: string, end: string): string[] {
  const offsets = argumentOffsets(statement);
  const lines: string[] = [];
  let start = 0;
  for (const [index, offset] of offsets.entries()) {
    const next = offsets[index + 1] ?? statement.length;
    if (next - start <= WIDTH) continue;
    lines.push(`${statement.slice(start, offset)}\\`);
    start = offset;
  }
  lines.push(statement.slice(start) + end);
  return lines.map((line, index) => (index === 0 ? line : `  ${line}`));
}
