/** Takes the commands from premortem's text output, and runs them as a terminal would. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { premortem } from '../premortem.js';
import { runScript, type Setting } from '../recording.js';

/** A terminal goes on after a command that fails. The timeout stands for a user who interrupts a stuck rollout. */
const TERMINAL = `set +e
kubectl() { timeout 90 kubectl "$@"; }
trap 'echo "failed: line $LINENO"' ERR`;

/** Runs premortem, and keeps the output as `file` in the round's folder. */
export async function ask({ folder }: Setting, file: string, ...args: string[]) {
  const text = await premortem(...args);
  writeFileSync(join(folder, file), text);
  return text;
}

/** `drainable` indents a command by two spaces, and never wraps a command. */
export const commandsIn = (text: string): string[] => text.match(/(?<=^ {2})kubectl .*/gm) ?? [];

/** Returns the commands that failed. `fix` and `drainable` may both create the same budget, which is no failure. */
export async function paste(setting: Setting, name: string, text: string): Promise<string[]> {
  await runScript(setting, name, `${TERMINAL}\n${text}\ntrue\n`);
  const lines = readFileSync(join(setting.folder, `${name}.log`), 'utf8').split('\n');
  return lines.flatMap((line, index) => {
    const cause = lines[index - 1] ?? '';
    return line.startsWith('failed: ') && !cause.includes('already exists') ? `${name}.sh ${line}: ${cause}` : [];
  });
}
