/** Compares where a recorded script has ended, and what it has left, with what the current build predicts. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { premortem } from '../../../cli/premortem.js';
import type { Observation } from '../observe.js';

export interface Ending {
  /** Undefined if the script runs to its end. */
  readonly line: number | undefined;
  readonly cordoned: readonly string[];
}

/** Bash numbers the commands of a trap, and of `bash -c`, from 1. */
function observedEnding({ status, output, cordoned }: Observation): Ending {
  if (status === null) throw new Error(`the script was stuck:\n${output}`);
  const lines = [...output.matchAll(/^\++ (\d+) /gm)].map(([, line]) => Number(line));
  return { line: status === 0 ? undefined : lines.findLast((line) => line > 1), cordoned };
}

export function judgeEnding(seed: number, folder: string) {
  const cwd = join(folder, `p${seed}`);
  const observed = observedEnding(JSON.parse(readFileSync(join(cwd, 'observed.json'), 'utf8')));
  const files = ['plan.sh', 'snapshot.json', 'durations.json'];
  const { status, stdout, stderr } = premortem(['lint', ...files, '--fail-on', 'review-first', '--no-mitigations', '-q', '-f', 'json'], {
    cwd,
  });
  if (status !== 0 && status !== 1) throw new Error(`seed ${seed}: ${stderr}`);
  const report = JSON.parse(stdout);
  const [first] = report.timelines[0].earlyEnds ?? [];
  const predicted: Ending = { line: first?.location.line, cordoned: first?.cordoned ?? [] };
  const findings: string[] = report.findings
    .filter(({ severity }) => severity !== 'info')
    .map(({ rule, message }) => `${rule}: ${message}`);
  return { observed, predicted, passes: status === 0, findings };
}
