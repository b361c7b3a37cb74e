/** The calls that a `premortem:` comment on a statement would speak for, whether or not the simulated plan runs them. */
import { type Call, isHarmlessCall } from '../../../model/effects.js';
import { memoizeRecent } from '../../../model/memoize.js';
import { formatCommand, parseShell, type SimpleCommand, simpleCommands, type Syntax, visitShell } from '../../../source/shell.js';
import { parseCommand } from '../commands/parse.js';
import { traitsOf } from '../commands/programs.js';
import { DECLARATIONS } from '../shell/assignments.js';
import { BUILTINS } from '../shell/builtins.js';
import { mayTakeEffect } from '../stated-effects.js';

/** The commands in each function of a runbook. */
export type Functions = ReadonlyMap<string, readonly SimpleCommand[]>;

const commandsOf = (statements: readonly Syntax.Statement[]): SimpleCommand[] => simpleCommands('', { statements, problems: [] });

export const functionsIn = memoizeRecent((text): Functions => {
  const functions = new Map<string, SimpleCommand[]>();
  for (const root of parseShell(text).statements)
    visitShell(root, (node) => {
      if (node.type !== 'Statement' || node.command.type !== 'Function') return;
      const name = node.command.name.value;
      functions.set(name, [...(functions.get(name) ?? []), ...commandsOf([node])]);
    });
  return functions;
});

/** A shell stands for the commands of its input. */
function callsOfCommand(command: SimpleCommand): readonly Call[] {
  const { calls } = parseCommand(formatCommand(command));
  const runsInput = command.input !== undefined && calls.length === 1 && traitsOf(calls[0]!.program).runsCommands;
  return runsInput ? simpleCommands(command.input).flatMap(callsOfCommand) : calls;
}

/** A function stands for its commands. */
export function coveredCalls(statements: readonly Syntax.Statement[], functions: Functions): Call[] {
  const entered = new Set<string>();
  function expand(call: Call): Call[] {
    const body = functions.get(call.program);
    if (!body) return [call];
    if (entered.has(call.program)) return [];
    entered.add(call.program);
    return body.flatMap(callsOfCommand).flatMap(expand);
  }
  return commandsOf(statements).flatMap(callsOfCommand).flatMap(expand);
}

export const isBuiltin = ({ program }: Call): boolean => Object.hasOwn(BUILTINS, program) || DECLARATIONS.has(program);

export const mayAct = (call: Call): boolean => !isBuiltin(call) && !isHarmlessCall(call);

/** Whether `changes nothing` or `stops` could apply to a call, or to a command that it runs. */
export const isOpenCall = (call: Call): boolean => mayAct(call) && (mayTakeEffect(call) || traitsOf(call.program).runsCommands === true);

export const isWaitingCall = ({ program, effect, waits }: Call): boolean => program === 'read' || effect.kind === 'sleep' || waits === true;
