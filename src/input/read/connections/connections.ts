import { identified } from '../../../model/wording.js';
import { readingOf } from '../balancers/reading.js';
import { unusedInput } from '../explain/problem.js';
import type { Adapter, ListedConnection } from '../fragment.js';
import { tableOf } from './table.js';
import { API_PATH } from '../../../model/doubt.js';

/** Reads lists of established connections from balancers and nodes. They show which client uses which member. */
export const connections: Adapter = {
  accepts: (_document, parsed) => parsed.syntax === 'lines',
  read(document, index, parsed) {
    const table = tableOf(parsed.source.text);
    const lines = document as readonly string[];
    const lineAt = (number: number) => ({ file: parsed.file, pointer: `/${index}/${number}` });
    const found: ListedConnection[] = [];
    const unrecognized: number[] = [];
    if (table)
      for (const [number, line] of lines.entries()) {
        const row = table.row(line);
        if (row === undefined) unrecognized.push(number);
        else if (row) found.push({ ...row, at: lineAt(number) });
      }
    const at = { file: parsed.file, pointer: `/${index}` };
    const count = unrecognized.length === 1 ? 'a line is' : `${unrecognized.length} lines are`;
    const tool = table?.tool;
    const message = identified(`${count} not recognized in the output of ${tool}`, 'unrecognized-lines', unrecognized.length, tool);
    const problems = unrecognized.slice(0, 1).map((number) =>
      unusedInput('input/ignored', lineAt(number), message, 'not recognized', {
        doubt: API_PATH,
        remediation: 'save the output again, or remove the lines',
      }),
    );
    const listing = { tool: tool ?? '', rows: found, place: lineAt(0) };
    return readingOf({ format: 'connections', authority: 'dumped', at, connections: listing, problems });
  },
};
