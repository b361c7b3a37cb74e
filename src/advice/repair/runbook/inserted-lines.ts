/** Commands as lines for a user's script. They need neither `set -e` nor a function, and they stop the script if they fail. */
import { type Command, isPerNode, NODE } from '../../../kubernetes/platforms/command.js';
import { INTERVAL, invocation, remoteWords, statement, withWords } from '../../../kubernetes/procedure/shell.js';
import { splitBefore } from '../../../model/collections.js';
import { continuedLines } from './continued-lines.js';
import { commentLines, indented, message, PROMPT_TIMEOUT, promptText, requiredVariable, type ScriptStyle } from './script-lines.js';

export interface InsertionStyle extends ScriptStyle {
  /** The command that stops the script. */
  readonly abort: string;
  /** The variable for the time at which a wait gives up. */
  readonly deadline: string;
}

/** The command as one statement that does not wait. */
export function insertedStatement(command: Command, style: ScriptStyle): string {
  if (command.appliance) return `${style.ssh(requiredVariable(command.appliance))} ${remoteWords(command.text)}`;
  // A failed query prints no line, so grep fails too.
  if (command.bootId === 'compare') return `${invocation(command, style)} | grep -qv "$${style.bootId}"`;
  return statement(command, style);
}

/** One loop that repeats some checks until all of them pass. */
function pollLines(checks: readonly Command[], style: InsertionStyle): string[] {
  const timeout = Math.max(...checks.map((check) => check.timeout!));
  const [first, ...rest] = checks.flatMap((check, index) => {
    const end = index === checks.length - 1 ? '' : ' &&';
    return continuedLines(insertedStatement(check, style), end);
  });
  const last = checks.at(-1)!;
  const giveUp = last.mayTimeOut ? 'break' : `{ echo ${message(`Timed out: ${subjectOf(checks)}`, style)} >&2; ${style.abort}; }`;
  return [
    `${style.deadline}=$(($(date +%s) + ${timeout}))`,
    `until ${first}`,
    ...indented(rest),
    `do [ "$(date +%s)" -lt "$${style.deadline}" ] || ${giveUp}; sleep ${INTERVAL}; done`,
  ];
}

function subjectOf(checks: readonly Command[]): string {
  if (checks.length === 1) return checks[0]!.title;
  return `${checks.some(isPerNode) ? NODE : 'the cluster'} has not recovered`;
}

/** `group` is one command, or checks that share a loop. */
function groupLines(group: readonly Command[], style: InsertionStyle): string[] {
  const command = group[0]!;
  const orAbort = ` || ${style.abort}`;
  if (command.manual) return [`read -r -t ${PROMPT_TIMEOUT} -p ${promptText(command, style)}'. Then press Enter. ' </dev/tty${orAbort}`];
  if (command.timeout !== undefined) return pollLines(group, style);
  if (command.multilineText !== undefined) return (withWords(command.multilineText, style) + orAbort).split('\n');
  const line = insertedStatement(command, style);
  return line.startsWith('sleep ') ? [line] : continuedLines(line, orAbort);
}

/** Consecutive checks share one loop, unless they have a comment or are lists of commands. */
export function insertedLines(commands: readonly Command[], style: InsertionStyle): string[] {
  const sharesLoop = (command: Command): boolean =>
    command.timeout !== undefined && !command.mayTimeOut && commentLines(command, style).length === 0 && !/[;\n]|\|\|/.test(command.text);
  const groups = splitBefore(commands, (command, previous) => !sharesLoop(command) || !sharesLoop(previous));
  return groups.flatMap((group) => [...commentLines(group[0]!, style), ...groupLines(group, style)]);
}
