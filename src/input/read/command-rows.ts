import type { ConfigDocument } from '../../generated/documents.js';
import { type CommandRow, ROW_KINDS } from '../../model/command-row.js';
import type { Finding } from '../../model/finding.js';
import { identified } from '../../model/wording.js';
import { problem } from './explain/problem.js';

/** The rows of one valid configuration. */
export function commandRowsIn({ commands = [] }: ConfigDocument, file: string): CommandRow[] {
  return commands.map((entry, index) => {
    const kind = ROW_KINDS.find((key) => entry[key] !== undefined)!;
    const does = typeof entry.does === 'string' ? entry.does.trim() : JSON.stringify(entry.does);
    return { kind, subject: entry[kind]!.trim(), does, place: { file, pointer: `/0/commands/${index}/${kind}` } };
  });
}

export function rowShapeProblems({ commands = [] }: ConfigDocument, file: string): Finding[] {
  return commands.flatMap((entry, index) => {
    if (ROW_KINDS.filter((key) => entry[key] !== undefined).length === 1) return [];
    const message = identified('a row of commands needs exactly one of run, module and role', 'commands/row', index);
    return problem('input/schema', { file, pointer: `/0/commands/${index}` }, message, 'here');
  });
}
