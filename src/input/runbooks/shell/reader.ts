import { lookUp } from '../../../model/values.js';
import { shellComments, unknownValue } from '../../../source/shell.js';
import type { Input } from '../../read/fragment.js';
import { startsCommand } from '../commands/programs.js';
import { leavesOf, onlyWaits } from '../groups.js';
import { resolveHost } from '../hosts.js';
import { type FileSpan, type RunbookContext, RunbookError, type RunbookReader, type RunbookStep } from '../runbook.js';
import { isShellFile, shebangOptions } from './calls.js';
import { partsByNode } from './pasted-lines.js';
import { absolutePath, loadScript } from './script.js';
import { mostCompleteRun, type Run, type Start } from './search.js';
import { initialState, reportDefaults } from './shell.js';
import type { Script, ShellProblem, State } from './state.js';
import { isDisruptive } from './steps.js';
import { askFor } from './unknowns.js';
import { emptyLoopAround, leavesNodesOut, noteCommands } from './unreached.js';
import { withFixedBranches } from './variants.js';
import { withFailureFields } from '../failures.js';
import { resolveFailures } from './failures/replay.js';
import type { Procedure } from '../../../model/procedure.js';
import { readAllPaths } from './paths/read.js';

/** The arguments after `--`, or else `--var 1=...`, `--var 2=...`. Those that are left out or added are unknown. */
function argumentsOf({ args, variables }: RunbookContext, added: number): readonly string[] {
  const last = [...variables.keys()].reduce((most, name) => (/^\d\d?$/.test(name) ? Math.max(most, Number(name)) : most), args.length);
  return Array.from({ length: last + added }, (_, index) => args[index] ?? variables.get(`${index + 1}`) ?? unknownValue(`${index + 1}`));
}

function reportAddedArguments({ inputs, state: { script } }: Run, context: RunbookContext): void {
  if (inputs.addedArguments === 0) return;
  // Such an argument selects what the script does, and the choice may not be the user's.
  const selects =
    !context.variables.has('1') && /\bcase\s+"?\$\{?(?:1|cmd|command|action|mode)\b|\bgetopts?\s|\s--?[\w-]+\)/i.test(script.text);
  context.report({
    at: script.locate({ start: 0, end: script.text.split('\n', 1)[0]!.length }),
    severity: selects ? 'warning' : 'info',
    message: 'the script needs arguments that are not given: they are simulated as unknown',
    advice: 'pass its arguments after --',
  });
}

/** The default of a switch that makes a script print its commands instead of running them. */
const DRY_DEFAULT =
  /\b(?:(\w*DRY_?RUN)=(?:"?\$\{\w+:-)?"?(true|yes|1)|(DEBUG|ECHO|RUN|DRY_?RUN)=["']?(echo)|(APPLY|EXECUTE)=(?:"?\$\{\w+:-)?"?(false|no|0))\b/i;
const OPPOSITES = { echo: '', true: 'false', yes: 'no', 1: '0', false: 'true', no: 'yes', 0: '1' };

function reportDryRun({ script, variables }: State, context: RunbookContext): void {
  const match = DRY_DEFAULT.exec(script.text);
  const [name = '', value = ''] = match?.slice(1).filter(Boolean) ?? [];
  if (!match || variables.get(name) !== value) return;
  context.report({
    at: script.locate({ start: match.index, end: match.index + match[0].length }),
    severity: 'warning',
    message: `${name} is ${value}, so only a dry run is simulated`,
    ...askFor([name], (option) => `pass ${option}`, new Map([[name, lookUp(OPPOSITES, value) ?? 'VALUE']])),
  });
}

const ADVICE = 'pass its arguments after --, or set variables with --var NAME=VALUE';

/** Whether a problem reports the exit of the script itself, which `reportEnd` words. */
const isOwnExit = ({ jump }: State, { at, earlyEnd }: ShellProblem): boolean => earlyEnd !== undefined && at === jump?.at;

/** Whether a problem already says why a command is not reached. */
function explains({ severity, earlyEnd, recovery }: ShellProblem, { file, start, end }: FileSpan): boolean {
  if (recovery) return leavesOf(recovery.steps).some(({ at }) => at.file === file && at.start < end && start < at.end);
  const skipped = earlyEnd?.skipped;
  return severity === 'error' && skipped?.file === file && skipped.start <= start && start < skipped.end;
}

function reportEnd({ state, status, unreached, problems }: Run, context: RunbookContext): void {
  const { jump, steps, session } = state;
  const disrupts = leavesOf(steps).some(isDisruptive);
  const isIdle = leavesOf(steps).every(onlyWaits);
  if (!disrupts) reportDryRun(state, context);
  if (jump?.cause) {
    const { clause, ...advice } = jump.cause;
    const isSevere = problems.some((problem) => isOwnExit(state, problem) && problem.severity === 'error');
    const severity = isSevere || isIdle || unreached.length > 0 || jump.endsLoop ? 'error' : 'warning';
    return context.report({
      at: jump.at,
      severity,
      endsRunbook: severity === 'error',
      message: `the script exits here because ${clause}, so the rest is not reached`,
      ...advice,
    });
  }
  const skipsAllWork =
    isIdle && status === 0 && session.absentLabels.size === 0 && unreached.some(({ start }) => jump && start > jump.at.start);
  if (jump && (status || skipsAllWork)) {
    const isComplete = disrupts && unreached.length === 0 && !jump.endsLoop;
    // The last lines often report that a wait has timed out.
    if (isComplete && typeof steps.at(-1)?.document.gate === 'object') return;
    const advice = askFor(jump.inputs ?? [], (options) => (options ? `pass ${options}, or its arguments after --` : ADVICE));
    const message = `the script exits here with status ${status}, so the rest is not simulated`;
    return context.report({ at: jump.at, severity: isComplete ? 'warning' : 'error', endsRunbook: !isComplete, message, ...advice });
  }
  const labels = [...session.absentLabels].join(', ');
  const message = 'this command is not reached with these arguments and this cluster, if every step succeeds';
  const advice = labels ? `no node has the label ${labels}: check the inventory` : 'not simulated';
  const isPartial = session.emptyLoops.length > 0 && leavesNodesOut(state);
  for (const at of unreached) {
    if (problems.some((problem) => explains(problem, at))) continue;
    const loop = isPartial && !labels ? emptyLoopAround(state, at) : undefined;
    if (!loop) context.report({ at, severity: disrupts && !labels ? 'info' : 'warning', message, advice, isUnreached: true });
    else {
      const advice = askFor(loop.inputs, (options) =>
        options ? `pass ${options}` : 'check that the inventory has the nodes that it selects',
      );
      context.report({ at, severity: 'warning', message: 'this command is not reached, because its loop has no items', ...advice });
    }
  }
}

/**
 * In notes that are pasted rather than run, `kubectl drain <node>` has a placeholder and not two redirections. It becomes `$NODE`,
 * with the same length, so that positions stay valid.
 */
const withPlaceholders = (text: string): string =>
  text.replaceAll(/^[ \t]*(?:sudo )?([\w-]+) [^\n"'#]*$/gm, (line, program: string) =>
    !startsCommand(program)
      ? line
      : line.replaceAll(
          /(?<=[ =@/-]|[ =]v)<([a-z][\w-]*(?: [a-z]+){0,3})>(?=( |\r|$)|[-.:@])/gi,
          (_, name: string, end: string | undefined) => `$${name.toUpperCase().replaceAll(/[ -]/g, '_')}${end === undefined ? '\\' : ' '}`,
        ),
  );

function startOf({ file, text }: Input, locate: Script['locate'], context: RunbookContext): Start {
  const loaded = loadScript(withPlaceholders(text), locate);
  const script = { ...loaded, parts: partsByNode(loaded.text, loaded.statements) };
  if (script.statements.length === 0) throw new RunbookError(script.locate({ start: 0, end: 0 }), 'the script has no commands');
  const host = context.variables.get('HOSTNAME');
  const variables = new Map([['0', absolutePath(file)]]);
  return (own, options, addedArguments) => {
    const state = initialState(own, script, { isSupervised: false, variables, ...options });
    state.session.scripts.set(file, script);
    const hosts = host === undefined ? undefined : [resolveHost(context.inventory, host) ?? host];
    return { ...state, args: argumentsOf(context, addedArguments), options: shebangOptions(text), hosts };
  };
}

/** `locate` gives the place in the user's file from which a part of the text comes. */
export function readScript(input: Input, locate: Script['locate'], context: RunbookContext): readonly RunbookStep[] {
  const start = startOf(input, locate, context);
  const run = withFixedBranches(mostCompleteRun(context, start), context, start);
  reportDefaults(run.state, context);
  for (const [at, role] of run.roles) context.noteRole(at, role);
  for (const play of run.state.session.context.loops) if (play.batchAt) context.loops.push(play);
  noteCommands(run.initial.script, run.unreached, context);
  for (const problem of run.problems) if (!isOwnExit(run.state, problem)) context.report(problem);
  reportAddedArguments(run, context);
  const replayed = resolveFailures(run.initial, run.state);
  for (const note of replayed) context.report(note);
  const report: RunbookContext['report'] = (problem) => context.report({ ...problem, isAboutReach: true });
  reportEnd({ ...run, problems: [...run.problems, ...replayed] }, { ...context, report });
  return withFailureFields(run.state.steps);
}

export function readScriptPaths(input: Input, locate: Script['locate'], context: RunbookContext): Procedure {
  const start = startOf(input, locate, context);
  return readAllPaths(start(context, { doubted: new Set(), chosen: new Map() }, 0));
}

export const shellReader: RunbookReader = {
  format: 'shell',
  accepts: ({ file, text }) => isShellFile(file, text),
  comments: ({ text }) => shellComments(text),
  read: (input, context) => readScript(input, (span) => ({ file: input.file, ...span }), context),
  readProcedure: (input, context) => readScriptPaths(input, (span) => ({ file: input.file, ...span }), context),
};
