/** The consequences of a failure that the lines around a command show, which saves a replay. */
import type { Syntax } from '../../../../source/shell.js';
import { unlessRefused } from '../../context.js';
import { leavesOf } from '../../groups.js';
import type { Consequence } from '../../runbook.js';
import { runExitTrap } from '../processes.js';
import type { Executable, State } from '../state.js';
import { isRollback, restoresService } from '../../rollbacks.js';
import { exitsOnError } from './errexit.js';
import type { Frame } from './history.js';
import { scratchState } from './scratch.js';

const CONTINUES: Consequence = { kind: 'continue', fails: false };
const READS_STATUS = /\$\{?\?|PIPESTATUS|\b(?:exit|return)[ \t]*(?:$|[;}#)])/m;

const failedCopy = (state: State): State => ({ ...scratchState(state), status: 1, isTentative: true, mayHaveExited: false });

/** `exited` is a scratch state. */
function afterExit(exited: State): Consequence | undefined {
  if (exited.processDepth > 0 || exited.jobs.length > 0) return undefined;
  runExitTrap(exited);
  const documents = leavesOf(exited.steps).map(({ document }) => document);
  if (!documents.every(isRollback)) return undefined;
  return { kind: 'stop', fails: Boolean(exited.status), cleansUp: documents.some(restoresService) };
}

function afterHandler(state: State, handler: Executable, tested: number): Consequence | undefined {
  const trial: State = { ...failedCopy(state), status: tested };
  const status = trial.session.execute(trial, handler);
  if (trial.guesses !== state.guesses) return undefined;
  if (trial.jump) return trial.jump.kind === 'exit' ? afterExit(trial) : undefined;
  const keepsVariables = [...trial.variables].every(([name, value]) => state.variables.get(name) === value);
  const mayBeRead = trial.written !== state.written || (trial.stdout !== '' && state.processDepth > 0);
  return status === 0 && trial.steps.length === 0 && keepsVariables && !mayBeRead ? CONTINUES : undefined;
}

/** The `handler` of `command || handler`, or of `if ! command; then handler; fi`. */
function handlerOf({ node, parent }: Frame): Executable | undefined {
  const outer = parent?.node;
  if (outer?.type === 'AndOr') return outer.operators.join() === '||' && outer.commands[0] === node ? outer.commands[1] : undefined;
  if (outer?.type !== 'Pipeline' || outer.prefixes.map(({ type }) => type).join() !== 'Negation') return undefined;
  const test = parent?.parent?.parent?.parent?.node;
  if (test?.type !== 'If' || test.else || test.elif.length > 0) return undefined;
  return test.clause.commands.at(-1)?.command === outer ? test.then : undefined;
}

function readsStatus({ functions, script }: State, { pos, end }: Syntax.Statement): boolean {
  const text = script.text.slice(pos, end);
  const called = functions.get(text.split(/\s/, 1)[0]!);
  return READS_STATUS.test(text) || (called !== undefined && READS_STATUS.test(called.script.text.slice(called.body.pos, called.body.end)));
}

/** For a command that is a statement of its own, without `set -e`. */
function afterStatement(state: State, { node, parent, script }: Frame): Consequence | undefined {
  if (node.type !== 'Statement') return undefined;
  const list = parent?.node.type === 'CompoundList' ? parent.node.commands : script.statements;
  if (!list.includes(node)) return undefined;
  const next = list[list.indexOf(node) + 1];
  if (next) return readsStatus(state, next) ? undefined : CONTINUES;
  if (!parent) return state.exitTrap ? undefined : { kind: 'continue', fails: true };
  const endsLoop = parent.parent?.node.type === 'For' && parent.parent.parent;
  return endsLoop ? afterStatement(state, endsLoop) : undefined;
}

/** What follows if the current command fails. Undefined if only a replay can tell. */
export function evidentConsequence(state: State): Consequence | undefined {
  const { frame, processDepth } = state;
  if (!frame?.parent || frame.parent.processDepth !== processDepth || state.errorTrap) return undefined;
  if (exitsOnError(state)) return unlessRefused(() => afterExit(failedCopy(state)));
  const handler = handlerOf(frame);
  const status = frame.parent.node.type === 'AndOr' ? 1 : 0;
  return handler ? unlessRefused(() => afterHandler(state, handler, status)) : afterStatement(state, frame.parent);
}
