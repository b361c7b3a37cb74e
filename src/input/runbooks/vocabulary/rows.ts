/** Finds the row of `commands` for a command, a module or a role, and records where each row was used. */
import type { CommandRow, RowUse } from '../../../model/command-row.js';
import { placeAt } from '../problems.js';
import type { FileSpan, RunbookContext } from '../runbook.js';
import { type Captures, literalLength, matchPattern } from './pattern.js';

/** If several rows match, the one with the most literal text applies, and of those the last. */
export function rowOfCommand(
  { vocabulary }: RunbookContext,
  words: readonly string[],
): { readonly row: CommandRow; readonly captures: Captures } | undefined {
  const matches = vocabulary.rows.flatMap((row) => {
    const captures = row.kind === 'run' ? matchPattern(row.subject, words) : undefined;
    return captures ? { row, captures } : [];
  });
  return matches.sort((a, b) => literalLength(a.row.subject) - literalLength(b.row.subject)).at(-1);
}

/** A row without a collection matches the name in every collection. */
export function rowOfName({ vocabulary }: RunbookContext, kind: 'module' | 'role', name: string): CommandRow | undefined {
  const own = vocabulary.rows.filter((row) => row.kind === kind);
  return own.findLast(({ subject }) => subject === name) ?? own.findLast(({ subject }) => name.endsWith(`.${subject}`));
}

/** The row of the role whose tasks or handlers a file has. A role of a collection lies in `NAMESPACE/COLLECTION/roles/`. */
export function rowOfRoleFile({ vocabulary }: RunbookContext, file: string): CommandRow | undefined {
  const folder = /^(.*)\/(?:tasks|handlers)\//.exec(`/${file}`)?.[1] ?? '';
  const foldersOf = (name: string): string[] => [name, name.replace(/^(\w+)\.(\w+)\.(\w+)$/, '$1/$2/roles/$3')];
  return vocabulary.rows.findLast(({ kind, subject }) => kind === 'role' && foldersOf(subject).some((one) => folder.endsWith(`/${one}`)));
}

export function noteUse(context: RunbookContext, row: CommandRow, at: FileSpan): void {
  const use: RowUse = { row, place: placeAt(at) };
  context.vocabulary.uses.set(JSON.stringify([row.place, at.file, at.start]), use);
  context.noteRole(at, 'declaration');
}
