/** The modules and roles that a row of `commands` describes. */
import type { CommandRow } from '../../../../model/command-row.js';
import { hasUnknown } from '../../../../source/shell.js';
import { stopsNothing } from '../../comment-scope.js';
import { withUnknownTimeouts } from '../../failures.js';
import type { CoveredWork, FileSpan } from '../../runbook.js';
import { type StatedEffect, statesEffect } from '../../stated-effects.js';
import { effectOfRow, type RowCall, scopeOfRow, stepsOfRow, unappliedRow, variablesOf, yieldsToComment } from '../../vocabulary/meaning.js';
import { noteUse, rowOfName, rowOfRoleFile } from '../../vocabulary/rows.js';
import { Missing, textOf } from '../jinja/values.js';
import { nodeOf } from '../variables.js';
import type { Call, Outcome } from './call.js';
import type { Severity } from '../../../../model/finding.js';
import { report, type Run } from '../state.js';

/** The module of the one task that stands for a role which is not in the repository. Its free-form argument is the name of the role. */
export const DESCRIBED_ROLE = 'described role';

export function reportMissingRole(run: Run, severity: Severity, name: string, at: FileSpan): void {
  const advice = 'install it in the roles folder beside the playbook, or describe it under commands in premortem.yaml';
  report(run, severity, at, `the role ${name} is not in the repository and is not simulated`, advice);
}

/** `$NODE` is the node of the play's host. Any other name is an argument of the module, or else a variable. */
function valueOf({ args, environment, scope, target }: Call, name: string): string | undefined {
  if (name === 'NODE') return nodeOf(scope.batch, target.host);
  const value = args()[name] ?? environment.variable(name);
  return value instanceof Missing || hasUnknown(textOf(value)) ? undefined : textOf(value);
}

function refused({ run }: Call, own: RowCall, reason: string): undefined {
  run.context.report(unappliedRow(own, reason));
  return undefined;
}

/** Undefined if a variable of the row has no known value. */
function rowCall(call: Call, row: CommandRow): RowCall | undefined {
  const { at, node, run } = call;
  const values = new Map<string, string>();
  const own = { row, at, values, hosts: node === undefined ? undefined : [node], inventory: run.context.inventory };
  for (const name of variablesOf(row)) {
    const value = valueOf(call, name);
    if (value === undefined) return refused(call, own, `$${name} has no known value here`);
    values.set(name, value);
  }
  return own;
}

/** The tasks of a role in the repository are read, so its row can only say what the unknown ones change. */
function rowOfOwnRole({ run, at }: Call): CommandRow | undefined {
  const row = rowOfRoleFile(run.context, at.file);
  return row && statesEffect(`premortem: ${row.does}`) ? row : undefined;
}

function rowOfTask(call: Call): CommandRow | undefined {
  const { run, task } = call;
  if (task.module === DESCRIBED_ROLE) return rowOfName(run.context, 'role', textOf(task.args));
  return rowOfName(run.context, 'module', task.qualifiedModule ?? task.module) ?? rowOfOwnRole(call);
}

/** For a module that is not simulated. Undefined if no row applies. */
export function describedModule(call: Call, work: CoveredWork): Outcome | undefined {
  const { run, task, scope, statedEffect, isEffectOfRole } = call;
  const row = run.context.vocabulary.rows.length > 0 ? rowOfTask(call) : undefined;
  const own = row && rowCall(call, row);
  if (!own || yieldsToComment(own, isEffectOfRole ? undefined : statedEffect)) return undefined;
  const declared = stepsOfRow(own);
  const covered = scopeOfRow(declared, [work]);
  if (covered.covers === 'none') return refused(call, own, covered.reason!);
  noteUse(run.context, own.row, call.at);
  const steps = declared.steps.filter((step) => !stopsNothing(step));
  const expectsFailure = 'ignore_errors' in scope.keywords || 'failed_when' in task.fields;
  return { steps: expectsFailure ? withUnknownTimeouts(steps) : steps };
}

/** Gives the unknown commands of a task the effect that a row states for its role. */
export function withEffectOfRole(call: Call, run: (call: Call) => Outcome): Outcome {
  const row = call.run.context.vocabulary.rows.length > 0 ? rowOfOwnRole(call) : undefined;
  const own = row && rowCall(call, row);
  const statedEffect: StatedEffect | undefined = own && effectOfRow(own);
  if (!statedEffect) return run(call);
  const outcome = run({ ...call, statedEffect, isEffectOfRole: true });
  if (statedEffect.isApplied) noteUse(call.run.context, row!, call.at);
  return outcome;
}
