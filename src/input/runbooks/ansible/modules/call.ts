/** What a module is given and what it returns. */
import { hasUnknown, replaceUnknown, unknownNames, unknownValue } from '../../../../source/shell.js';
import { onlyWaits } from '../../groups.js';
import type { FileSpan, RunbookStep } from '../../runbook.js';
import type { StatedEffect } from '../../stated-effects.js';
import { isAnonymous } from '../inputs.js';
import type { Iteration } from '../iterations.js';
import { isUnknown, isWhollyUnknown, listOf, type Mapping, Missing, OpenMapping, partlyKnown, textOf } from '../jinja/values.js';
import type { Advice } from '../../shell/state.js';
import { asking, report, type Run } from '../state.js';
import { environmentOf, unknownConditions } from '../variables.js';
import { lookUp } from '../../../../model/values.js';
import type { GateDocument } from '../../../../model/step-document.js';
import type { Declaration } from '../../shell/state.js';

export interface Call extends Iteration {
  readonly run: Run;
  readonly at: FileSpan;
  /** The Ansible host where the module runs, after delegation. */
  readonly host: string;
  /** That host's name in the cluster; undefined on the operator's machine. */
  readonly node: string | undefined;
  readonly args: () => Mapping;
  /** What a comment says about the task. */
  readonly statedEffect?: StatedEffect;
  /** The effect is that of a row for the whole role, and not that of a comment. */
  readonly isEffectOfRole?: true;
  readonly declaration?: Declaration | undefined;
  /** Set while all paths are read. It gives the unknown nodes of a command their names, and every command then stays a step. */
  readonly withNodes?: (command: string) => string;
}

export interface Outcome {
  readonly steps: readonly RunbookStep[];
  /** The known fields of the registered result. */
  readonly result?: Mapping;
  /** The results with which a polling task is tried again. One of them is its last if the retries run out. */
  readonly retried?: readonly Mapping[];
  readonly facts?: Mapping;
  /** Set for a module of which the effect is not known. */
  readonly unknown?: { readonly looksDisruptive: boolean };
}

export type Module = (call: Call) => Outcome;
export const NOTHING: Outcome = { steps: [] };
/** The registered result of a task that is skipped. */
export const SKIPPED = new OpenMapping(
  'skipped',
  (key) => lookUp({ skipped: true, changed: false, failed: false }, key) ?? new Missing(key),
);

export function adviceFor(value: unknown): Advice {
  const names = [...new Set(unknownNames(textOf(value)))].filter((name) => !isAnonymous(name));
  return names.length > 0
    ? asking(
        names.map((name) => `${name}=VALUE`),
        (options) => `pass ${options}`,
      )
    : 'write the value out, or describe the task in a premortem: comment';
}

export function notSimulated({ run, at, task }: Call, cause: unknown): Outcome {
  report(run, 'error', at, `this ${task.module} task depends on an unknown value and is not simulated`, adviceFor(cause));
  return NOTHING;
}

export function waitSteps({ run, at }: Call, amount: unknown, unit: 's' | 'm' = 's'): RunbookStep[] {
  if (isUnknown(amount)) report(run, 'info', at, 'the duration is unknown and is assumed to be zero', adviceFor(amount));
  const duration = Number(textOf(amount));
  return duration > 0 ? [{ at, document: { action: 'wait', duration: `${duration}${unit}` } }] : [];
}

export const gateSteps = ({ at }: Call, gate: GateDocument, node?: string): RunbookStep[] =>
  hasUnknown(node ?? '') ? [] : [{ at, document: { action: 'gate', gate, ...(node !== undefined && { nodes: [node] }) } }];

/** Evaluates `until` or `changed_when` for a result. */
export function holdsFor({ task, scope, target, at }: Call, keyword: string, result: Mapping): boolean | undefined {
  const name = textOf(task.fields['register']);
  const registered = partlyKnown(name, result);
  const environment = environmentOf(scope, { ...target, loopVariables: { ...target.loopVariables, [name]: registered } }, at);
  const unknown = unknownConditions(listOf(task.fields[keyword]), environment);
  return unknown?.length ? undefined : unknown !== undefined;
}

/** The registered result. A task that acts succeeds, as does a gate after other steps. Any other may fail if the playbook expects that. */
export function resultOf(call: Call, { steps, result = {} }: Outcome): OpenMapping {
  const { task, scope, target } = call;
  const name = textOf(task.fields['register']);
  const acts = !steps.every(onlyWaits);
  const isCertain = acts || target.assumptions.length === 0;
  const verifies = scope.batch.tasks.length > 0 && steps.some(({ document }) => typeof document.gate === 'string');
  const mayFail =
    !acts && !verifies && (scope.keywords['ignore_errors'] || 'failed_when' in task.fields || task.fields['ignore_unreachable']);
  const known = {
    ...target.loopVariables,
    ...(target.assumptions.length === 0 && { skipped: false }),
    ...(!mayFail && { rc: 0, failed: false }),
    ...result,
    // The name tells the user which variable to set. A version that is looked up at run time need not be set.
    ...(name &&
      isWhollyUnknown(result['stdout']) &&
      !/version|(?<![a-z])ver(?![a-z])|release|latest|stable|madison/i.test(textOf([name, task.args])) && { stdout: unknownValue(name) }),
  };
  const changed = 'changed_when' in task.fields ? holdsFor(call, 'changed_when', known) : acts || undefined;
  const fields = { ...known, changed: changed && !isCertain ? undefined : changed };
  return partlyKnown(name, fields);
}

/** An expression that cannot be evaluated and has no variable is named after the line of its task, so that `--var` can supply it. */
export function withNamedExpressions({ run: { context }, at, environment }: Call, text: string): string {
  const isUnnamed = (name: string): boolean => name === 'expression' || name === 'template';
  if (!unknownNames(text).some(isUnnamed)) return text;
  const name = `EXPRESSION_${(context.files.read(at.file) ?? '').slice(0, at.start).split('\n').length}`;
  const value = context.variables.has(name) ? textOf(environment.variable(name)) : unknownValue(name);
  return replaceUnknown(text, (other) => (isUnnamed(other) ? value : unknownValue(other)));
}
