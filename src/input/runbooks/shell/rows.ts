/** Runs a command that a row of `commands` describes. */
import { hasUnknown, type SimpleCommand } from '../../../source/shell.js';
import { withUnknownTimeouts } from '../failures.js';
import { namedNodes, onlyWaits } from '../groups.js';
import type { CoveredWork, RunbookStep } from '../runbook.js';
import { remainingSteps, type StatedEffect } from '../stated-effects.js';
import { effectOfRow, type RowCall, scopeOfRow, stepsOfRow, unappliedRow, variablesOf, yieldsToComment } from '../vocabulary/meaning.js';
import { noteUse, rowOfCommand } from '../vocabulary/rows.js';
import { coveredWork } from './covered-work.js';
import { attemptSteps } from './failures/attempts.js';
import { displayPath } from './script.js';
import { type Declaration, print, report, scoped, type State, type Status, UNKNOWN_OUTPUT } from './state.js';
import { addSteps } from './steps.js';
import { variableAdvice } from './unknowns.js';
import { STAND_IN } from '../paths/stand-in.js';
import { observe } from './observations.js';
import { CONDITIONS } from './polling.js';

type Run = (state: State) => Status;

function reportRefusal(state: State, call: RowCall, work: readonly CoveredWork[]): void {
  const scope = scopeOfRow(stepsOfRow(call), work);
  if (scope.covers === 'none' && scope.reason !== undefined) state.problems.push(unappliedRow(call, scope.reason));
}

/** Only the unknown commands take the effect. A stop that none has taken still happens, unless the work is simulated as it is written. */
function runWithEffect(state: State, call: RowCall, statedEffect: StatedEffect, run: Run): Status {
  const status = scoped(state, { statedEffect }, () => run(state));
  if (statedEffect.isApplied) {
    noteUse(state.session.context, call.row, call.at);
    return status;
  }
  const work = coveredWork(state, run);
  const remaining = work.some(({ kind }) => kind === 'simulated') ? [] : remainingSteps(statedEffect, state.hosts);
  addSteps(state, remaining);
  if (remaining.length > 0) noteUse(state.session.context, call.row, call.at);
  else reportRefusal(state, call, work);
  return status;
}

/** In a polling loop, the command is a probe, which succeeds once all that it waits for holds. Undefined if a step is anything else. */
function probe(state: State, steps: readonly RunbookStep[]): Status {
  const conditions = steps.map(({ document }) => CONDITIONS.find((condition) => condition === document.gate));
  if (steps.length === 0 || conditions.includes(undefined)) return undefined;
  const { paths } = state.session;
  const results = steps.flatMap(({ document }, index) => {
    const nodes = namedNodes(document);
    paths?.notes.watched.push(...nodes);
    return (nodes.length > 0 ? nodes : [undefined]).map((node) => observe(state, conditions[index]!, node && (paths ? STAND_IN : node)));
  });
  return Number(results.includes(false));
}

function runInstead(state: State, steps: readonly RunbookStep[]): Status {
  print(state, `${UNKNOWN_OUTPUT}\n`);
  const probed = state.fails ? probe(state, steps) : undefined;
  if (probed !== undefined) return probed;
  if (state.recording) {
    state.session.paths!.addSteps(state, steps, state.isTested || !steps.every(onlyWaits));
    return undefined;
  }
  return attemptSteps(state, state.isTested ? withUnknownTimeouts(steps) : steps) ? 0 : 1;
}

function runWithSteps(state: State, call: RowCall, run: Run): Status {
  const { context } = state.session;
  const declared = stepsOfRow(call);
  const work = coveredWork(state, run);
  const scope = scopeOfRow(declared, work);
  if (scope.covers === 'none') {
    reportRefusal(state, call, work);
    return run(state);
  }
  if (scope.covers === 'all') {
    noteUse(context, call.row, call.at);
    return runInstead(state, declared.steps);
  }
  const declaration: Declaration = { key: scope.key, stepsAt: () => declared.steps, isApplied: false };
  const status = scoped(state, { declaration }, () => run(state));
  if (declaration.isApplied) noteUse(context, call.row, call.at);
  return status;
}

/** `run` runs the command as it is written. */
export function runByRow(state: State, { words }: SimpleCommand, run: Run): Status {
  const { context } = state.session;
  const match = context.vocabulary.rows.length > 0 ? rowOfCommand(context, words.map(displayPath)) : undefined;
  if (!match) return run(state);
  const { row, captures } = match;
  const call: RowCall = { row, at: state.at, values: captures, hosts: state.hosts, inventory: context.inventory };
  if (yieldsToComment(call, state.statedEffect)) return run(state);
  const used = variablesOf(row).map((name) => captures.get(name)!);
  // While all paths are read, a node is the author's expression for it.
  if (!state.session.paths && used.some(hasUnknown)) {
    noteUse(context, row, call.at);
    report(state, 'error', 'this command depends on an unknown value and is not simulated', variableAdvice(state, used.join(' ')));
    return print(state, `${UNKNOWN_OUTPUT}\n`);
  }
  const effect = effectOfRow(call);
  return effect ? runWithEffect(state, call, effect, run) : runWithSteps(state, call, run);
}
