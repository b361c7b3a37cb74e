/** What the schema cannot check about the rows of `commands`. */
import type { CommandRow, RowEntry } from '../../../model/command-row.js';
import type { Finding } from '../../../model/finding.js';
import { identified } from '../../../model/wording.js';
import { problem } from '../../read/explain/problem.js';
import type { Parsed } from '../../read/fragment.js';
import { isSkip } from '../directive.js';
import { RunbookError } from '../runbook.js';
import { planOfSteps } from '../step-plan.js';
import { stepsOfRow, variablesOf } from './meaning.js';
import { namesInPattern, problemOfPattern } from './pattern.js';
import { commandRowsIn } from '../../read/command-rows.js';
import { parseInput } from '../../read/parse.js';

const ANY_NAME = 'name';

/** The names of nodes, workloads and add-ons are checked with each plan. */
function problemOfWords(row: CommandRow, parsed: Parsed): string | undefined {
  const values = new Map(variablesOf(row).map((name) => [name, ANY_NAME]));
  const at = { file: parsed.file, start: 0, end: 0 };
  try {
    const { steps, isShort } = stepsOfRow({ row, at, values, hosts: [ANY_NAME], inventory: undefined });
    return isShort ? undefined : planOfSteps(steps, parsed).findings.find(({ severity }) => severity === 'error')?.message;
  } catch (error) {
    if (error instanceof RunbookError) return error.message.replace(', "skip"', '');
    throw error;
  }
}

function problemOfDoes(row: CommandRow, parsed: Parsed): string | undefined {
  if (isSkip(`premortem: ${row.does}`)) return 'a row cannot skip a command, because that could hide a reboot: say what it does';
  const missing = row.kind === 'run' ? variablesOf(row).find((name) => !namesInPattern(row.subject).includes(name)) : undefined;
  if (missing !== undefined) return `$${missing} is not in run: write it where the command has that value, as in ./flash.sh $${missing}`;
  return problemOfWords(row, parsed);
}

export function rowProblems(rows: readonly CommandRow[], parsed: Parsed): Finding[] {
  return rows.flatMap((row, index) => {
    const ofPattern = row.kind === 'run' ? problemOfPattern(row.subject) : undefined;
    const text = ofPattern ?? problemOfDoes(row, parsed);
    const place = ofPattern === undefined ? { file: parsed.file, pointer: `/0/commands/${index}/does` } : row.place;
    return text === undefined ? [] : problem('input/schema', place, identified(text, 'commands/row', index), 'here');
  });
}

/** For a row that is not yet in a file. Undefined if it is valid. */
export function problemOfEntry(entry: RowEntry): string | undefined {
  const parsed = parseInput({ file: 'premortem.yaml', text: '' });
  return rowProblems(commandRowsIn({ commands: [entry] }, parsed.file), parsed)[0]?.message;
}
