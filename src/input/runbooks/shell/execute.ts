/** Walks a syntax tree and collects the steps that it would carry out. No program is ever started. */
import { memoizeRecent } from '../../../model/memoize.js';
import type { Syntax } from '../../../source/shell.js';
import { statesEffect } from '../stated-effects.js';
import { runDirective, runIfDeclared } from './declarations.js';
import { negate } from '../text/evaluation.js';
import { calculate } from './arithmetic.js';
import { runAndOr, runCase, runIf } from './branches.js';
import { runCommand } from './command.js';
import { exitAfter } from './early-ends.js';
import { afterWriting } from './effects.js';
import { expandText } from './expand.js';
import { joinJumps } from './joins.js';
import { runLoop } from './loops.js';
import { enterPart } from './pasted-lines.js';
import { noteTraps } from './failures/recoveries.js';
import { followPossibleJumps } from './possible-jumps.js';
import { capture, inSubshell, runStatements, startJob } from './processes.js';
import {
  type Executable,
  hasFailedSince,
  scoped,
  spanOf,
  type State,
  type Status,
  statusOf,
  succeeded,
  textOf,
  UNKNOWN_OUTPUT,
} from './state.js';
import { reportTruncation } from './truncation.js';
import { handleError } from './failures/errexit.js';
import type { Frame } from './failures/history.js';
import { reachableTexts } from './reachable-text.js';
import { testExpression } from './tests.js';
import { traceSyntax } from './trace.js';
import { arrayOf } from './variables.js';
import { isReadOnlyCommand, looksDisruptive } from '../commands/steps.js';
import { isDoubt } from '../recovery/record.js';
import { redirected } from './redirections.js';
import { withInput, withPipe } from './streams.js';
import type { StepDocument } from '../../../model/step-document.js';
import { noteNumbers } from './environment.js';
import { notePiped } from './paths/recording.js';

export function execute(state: State, node: Executable): Status {
  state.session.context.spend(state.at, 0.2);
  state.session.visited.add(node);
  if (state.recording) return state.session.paths!.execute(state, node, (inner) => run(inner, node));
  traceSyntax(state, node);
  const observed = state.observations.length;
  const reported = state.problems.length;
  const { length } = state.steps;
  const { frame, failure, script, processDepth, history } = state;
  const own: Frame = { node, script, processDepth, parent: frame };
  const printed = state.stdout.length;
  state.frame = own;
  state.status = run(state, node);
  followPossibleJumps(state, own, length);
  if (own.arrivals) joinJumps(state, own, printed);
  const mayFail = state.history !== history || state.status === undefined;
  if (mayFail && (node.type === 'Command' || node.type === 'Pipeline')) noteTraps(state, history);
  state.frame = frame;
  if (state.jump?.cause) state.status ||= 1;
  if (node.type === 'Command' && state.isTested && state.steps.length === length && probesStoppedHost(state, observed))
    state.status = undefined;
  if (state.listsCommands && state.steps.length === length) listCommand(state, node);
  // A query can fail here only because the inventory is incomplete, and that must not hide the rest of the script.
  const isCertain = state.observations.length === observed && endsOnFailure(state, node);
  if (state.failure) afterFailure(state, node, isCertain, failure);
  else if (state.status && isCertain && !state.isTested && state.options.has('errexit')) state.jump ??= exitAfter(state, node, reported);
  return state.status;
}

/** In a replay. `before` is the failure as it was before the node ran. */
function afterFailure(state: State, node: Executable, isCertain: boolean, before: State['failure']): void {
  const directive = node.type === 'Statement' ? state.script.directives.get(node) : undefined;
  const isReplaced = directive !== undefined && !statesEffect(directive.text);
  if (!isReplaced && !endsOnFailure(state, node)) return;
  const hasFailed = hasFailedSince(state, before);
  // The command has run, so no earlier branch has left its function or script.
  if (hasFailed) Object.assign(state, { mayHaveReturned: false, mayHaveExited: false });
  const latest = state.observations.at(-1);
  if (state.status && (isCertain || hasFailed || (latest && state.failure?.unmet?.(latest)))) handleError(state);
}

/** The commands to which `set -e` applies. A search among pods may fail only because the inventory leaves some out. */
const endsOnFailure = (state: State, node: Executable): boolean =>
  node.type === 'Pipeline'
    ? node.commands.length > 1 &&
      node.prefixes.every(({ type }) => type !== 'Negation') &&
      !/\bget (?!(?:no|nodes?)\b)|\bdescribe\b/.test(textOf(state, node))
    : ['Command', 'Subshell', 'TestCommand', 'ArithmeticCommand'].includes(node.type);

/** Whether a host that the script has shut down still answers is known only at run time. */
const probesStoppedHost = ({ fails, jump, observations, changes }: State, from: number): boolean =>
  !fails && !jump && observations.slice(from).some(({ condition, node = '' }) => condition === 'host-up' && changes.get(node)?.wasShutDown);

function listCommand(state: State, node: Executable): void {
  // `|| true` belongs to the command before it.
  if (/\|\|\s*$/.test(state.script.text.slice(0, node.pos))) return;
  const isProgram = node.type === 'Pipeline' || (node.type === 'Command' && !/^(?:set|export|cd|exit|)$/.test(node.name?.value ?? ''));
  const command = textOf(state, node);
  const document: StepDocument = {
    action: 'run',
    command,
    ...(state.hosts && { nodes: state.hosts }),
    ...(!isReadOnlyCommand(command) && { affects: {} }),
  };
  if (isProgram) state.steps.push({ at: state.at, document });
}

function run(state: State, node: Executable): Status {
  const declared = runIfDeclared(state, node);
  if (declared) return declared.status;
  switch (node.type) {
    case 'Statement':
      return state.session.provenance.inStatement(() => runStatement(state, node));
    case 'Command':
      return runCommand(state, node);
    case 'CompoundList':
      return runStatements(state, node.commands);
    case 'BraceGroup':
      return execute(state, node.body);
    case 'Subshell':
      return inSubshell(state, (child) => execute(child, node.body));
    case 'Coproc':
      return startJob(state, (child) => execute(child, node.body));
    case 'Redirected':
      return redirected(state, node.redirects, (writes) => afterWriting(state, writes, () => execute(state, node.command)));
    case 'Pipeline':
      return runPipeline(state, node);
    case 'AndOr':
      return runAndOr(state, node);
    case 'If':
      return runIf(state, node);
    case 'Case':
      return runCase(state, node);
    case 'For':
    case 'Select':
    case 'ArithmeticFor':
    case 'While':
      return scoped(state, { isTyped: false, leavesLoop: false }, () => runLoop(state, node));
    case 'TestCommand':
      return statusOf(testExpression(state, node.expression));
    case 'ArithmeticCommand':
      return runArithmetic(state, node);
    case 'Function':
      state.session.context.spend(state.at, state.functions.size / 50);
      state.functions = new Map(state.functions).set(node.name.value, { body: node.body, script: state.script });
      return 0;
  }
}

function runArithmetic(state: State, { expression }: Syntax.ArithmeticCommand): Status {
  const result = calculate(state, expression, expandText);
  if (state.isTested) noteNumbers(state, () => true);
  return statusOf(negate(succeeded(result)));
}

function runStatement(state: State, node: Syntax.Statement): Status {
  const directive = state.script.directives.get(node);
  const perform = (inner: State): Status => (directive ? runDirective(inner, directive, node) : execute(inner, node.command));
  const host = state.script.parts?.get(node);
  if (host !== undefined) enterPart(state, node, host);
  state.at = spanOf(state, node);
  const { history } = state;
  const reported = state.problems.length;
  const status = node.background ? startJob(state, perform) : perform(state);
  const { provenance } = state.session;
  if (provenance.current.every(({ kind }) => kind === 'output') || state.fails) return status;
  const matters = state.history !== history || state.problems.slice(reported).some(isDoubt) || maySkipWork(state, node);
  if (matters) state.problems.push(...provenance.use());
  return status;
}

/** The value may be what makes the command harmless, as in `--dry-run=$MODE`. */
const mayDisrupt = memoizeRecent((text) => [text, text.replaceAll(/\S*\$\S*/g, '')].some(looksDisruptive), 1024);

/** Whether a default may be the reason why a statement has added no step. */
function maySkipWork(state: State, node: Syntax.Statement): boolean {
  const hasDefault = state.session.provenance.current.some(({ kind }) => kind === 'default' || kind === 'assumption');
  const isLogged = /^(?:echo|printf)\b[^&|;]*$/.test(textOf(state, node));
  return hasDefault && !isLogged && reachableTexts(state, textOf(state, node)).some(mayDisrupt);
}

function runPipeline(state: State, { commands, prefixes }: Syntax.Pipeline): Status {
  const isNegated = prefixes.filter(({ type }) => type === 'Negation').length % 2 === 1;
  const status = scoped(state, isNegated ? { isTested: true, suspendsErrexit: true } : {}, () =>
    commands.length === 1 ? execute(state, commands[0]!) : pipe(state, commands),
  );
  return isNegated && !state.jump ? statusOf(negate(succeeded(status))) : status;
}

function pipe(state: State, commands: readonly Syntax.CommandNode[]): Status {
  let piped: string | undefined;
  let producer: string | undefined;
  let status: Status = 0;
  const statuses: string[] = [];
  for (const [index, command] of commands.entries()) {
    if (index > 0) reportTruncation(state, command, commands.slice(0, index));
    const input = piped === undefined ? { descriptors: state.descriptors } : withInput(state, piped);
    const isLast = command === commands.at(-1);
    const pipedFrom = state.script.text.slice(commands[0]!.pos, command.pos);
    const overrides = { ...(isLast ? input : withPipe(input)), producer, pipedFrom, listsCommands: false };
    const start = (): State => capture(state, (inner) => execute(inner, command), overrides);
    const child = isLast ? start() : state.session.provenance.collect(start);
    // A download that is piped into a shell is one step.
    const [download, install] = state.steps.slice(-2).map(({ document }) => document.command);
    if (producer && download === producer && String(install).startsWith(`${producer} | `)) state.steps.splice(-2, 1);
    notePiped(state, index, isLast);
    statuses.push(child.status?.toString() ?? UNKNOWN_OUTPUT);
    piped = child.stdout;
    producer = child.producer;
    // A failure that is certain stays one, whatever a later command returns.
    if (!state.options.has('pipefail') || (child.status !== 0 && (child.status !== undefined || !status))) status = child.status;
  }
  if (state.script.text.includes('PIPESTATUS')) state.variables.set('PIPESTATUS', arrayOf(statuses));
  state.stdout += piped ?? '';
  return status;
}
