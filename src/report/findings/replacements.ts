import { diffArrays } from 'diff';
import type { Change } from '../../advice/repair/change.js';
import type { Replacement } from '../reporter.js';

const linesOf = (text: string): string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

/** A change as replacements of whole lines, in the positions of the text before it. */
export function replacementsOf({ file, before = '', after }: Change): Replacement[] {
  const replacements: Replacement[] = [];
  let line = 1;
  let column = 1;
  let open: Replacement | undefined;
  for (const { added, removed, value } of diffArrays(linesOf(before), linesOf(after))) {
    const start = open?.location ?? { line, column };
    if (!added) {
      // Only the last line of a file can lack its line break.
      const isEnded = value.at(-1)!.endsWith('\n');
      line += isEnded ? value.length : value.length - 1;
      column = isEnded ? 1 : value.at(-1)!.length + 1;
    }
    if (open && !added && !removed) replacements.push(open);
    const location = { file, line: start.line, column: start.column, endLine: line, endColumn: column };
    open = added || removed ? { location, text: (open?.text ?? '') + (added ? value.join('') : '') } : undefined;
  }
  return open ? [...replacements, open] : replacements;
}
