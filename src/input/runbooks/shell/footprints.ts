/** The footprints of a script's commands, judged where the script runs them. */
import type { Footprint } from '../../../model/footprint.js';
import { footprintOf, risksOfCommand } from '../commands/steps.js';
import { judgeFootprint } from '../footprints/judge.js';
import { inDirectory } from '../footprints/paths.js';
import { hasTarget, namedNodes } from '../groups.js';
import type { RunbookStep } from '../runbook.js';
import { type State, UNKNOWN_OUTPUT } from './state.js';
import { outputName } from './unknowns.js';
import { formatCommand, type SimpleCommand, unknownValue } from '../../../source/shell.js';

export const isRisky = ({ hosts, session }: State, footprint: Footprint): boolean =>
  judgeFootprint(footprint, { hosts, inventory: session.context.inventory }).length > 0;

const CALLS_DATE = /(?:\$\(|`) *date\b/;

/** Unknown output in the name of a file counts as a date, which makes the file new. That of another program gets a name of its own. */
export function withoutAssumedDate(state: State, word: string, written: string): string {
  return CALLS_DATE.test(written) ? word : word.replaceAll(UNKNOWN_OUTPUT, () => unknownValue(outputName(state) ?? 'value'));
}

/** The same for the words of a command, if it is harmless only with a date. */
export function withoutAssumedDates(state: State, words: readonly string[], written: string): readonly string[] {
  if (!words.some((word) => word.includes(UNKNOWN_OUTPUT))) return words;
  const surroundings = { hosts: state.hosts, inventory: state.session.context.inventory };
  const hasRisk = (all: readonly string[]): boolean =>
    risksOfCommand(formatCommand({ words: all, environment: {}, writes: [] }), surroundings).length > 0;
  const named = words.map((word) => withoutAssumedDate(state, word, written));
  return hasRisk(named) && !hasRisk(words) ? named : words;
}

/** Whether a step runs a command that is not known to be harmless, which a loop that waits must not hide. */
export function isRiskyWork({ session }: State, { document }: RunbookStep): boolean {
  if (document.action !== 'run') return false;
  const hosts = hasTarget(document) ? namedNodes(document) : undefined;
  return risksOfCommand(String(document.command), { hosts, inventory: session.context.inventory }).length > 0;
}

/** Undefined while a script stays where it has started. A folder that is unknown may be absolute. */
export function workingDirectory({ directory, startDirectory }: State): string | undefined {
  if (directory.startsWith('/')) return directory;
  return /(?:^|\/)(\uFDD0.*)/.exec(directory)?.[1] ?? startDirectory;
}

/** Whether the working directory changes what a command risks. */
export function dependsOnDirectory(state: State, command: SimpleCommand): boolean {
  const directory = workingDirectory(state);
  if (directory === undefined) return false;
  const footprint = footprintOf(formatCommand(command));
  const surroundings = { hosts: state.hosts, inventory: state.session.context.inventory };
  return judgeFootprint(inDirectory(footprint, directory), surroundings).length > judgeFootprint(footprint, surroundings).length;
}
