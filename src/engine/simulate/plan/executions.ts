import type { Inventory } from '../../../model/inventory.js';
import { NodeSet, sizeOfPart } from '../../../model/node-set.js';
import {
  type ActionStep,
  actionsOf,
  type EachStep,
  everyStep,
  type Hold,
  type ParallelStep,
  type Plan,
  type SequenceStep,
  type Step,
} from '../../../model/plan.js';
import type { Population } from '../nodes/population.js';
import { type Batch, batchesOf, EMPTY_BATCH } from './batches.js';
import { DEFAULT_ACTION_DURATIONS } from '../engine/timing.js';
import { buildPopulation } from '../nodes/build-population.js';

/** An action on one batch of nodes, or a parallel group. Listing nodes one by one and rolling over them give the same executions. */
export interface StepExecution {
  /** The id in the timeline: `reboot`, or `reboot#2` for the second of several batches. */
  readonly id: string;
  readonly step: ActionStep | ParallelStep;
  readonly batch: Batch;
  /** For a parallel group: the executions of each branch. */
  readonly branches: readonly (readonly StepExecution[])[];
  /** The ids of the enclosing groups, outermost first, such as `workers#2`. */
  readonly within: readonly string[];
  /** The groups that end with it, innermost first. */
  readonly closes: readonly { readonly id: string; readonly step: EachStep | SequenceStep; readonly batch: Batch }[];
  /** Its batch number at each level that has several, outermost first. The innermost is the first of `batch.rounds` numbers. */
  readonly numbers: readonly number[];
}

/** One batch of a step, and the suffix that it adds to execution ids. */
export interface StepBatch {
  readonly batch: Batch;
  readonly suffix: string;
  readonly number: number;
}

const firstBatches = (length: number): number[] => Array.from({ length }, (_, index) => index + 1);
/** Batches of asynchronous steps overlap, so they cannot be merged. To bound the work, only the first 50 are kept separate. */
const OVERLAPPING_BATCHES = firstBatches(50);
/** Merged batches would all stop before the first starts again. The limit is our own, stated in docs/reference/simulation.md. */
const STOPPING_BATCHES = firstBatches(500);

function separateBatches(step: Step): readonly number[] {
  const actions = actionsOf([step]);
  if (actions.slice(0, -1).some(({ operation }) => operation === 'stop')) return STOPPING_BATCHES;
  return actions.some(({ async }) => async) ? OVERLAPPING_BATCHES : [];
}

/** The batches of a step with its own nodes, in order. `suffix` comes from the enclosing batches. */
export function stepBatchesOf(
  inventory: Inventory,
  population: Population,
  step: (ActionStep & Required<Pick<ActionStep, 'nodes'>>) | EachStep,
  suffix: string,
  apart: readonly string[] = [],
): StepBatch[] {
  const requested = apart.length === 0 ? [] : numbersIn(apart, step, suffix);
  const batches = batchesOf(inventory, population, step.nodes, step.batch, [...separateBatches(step), ...requested]);
  let number = 1;
  return batches.map((batch) => {
    const own = number;
    number += Math.max(1, batch.rounds);
    return { batch, number: own, suffix: batches.length > 1 ? `${suffix}#${own}` : suffix };
  });
}

/** The batch numbers of a step that execution ids refer to: 3 for `reboot#3`. */
function numbersIn(names: readonly string[], step: Step, suffix: string): number[] {
  const starts = everyStep([step]).map(({ id }) => `${id}${suffix}#`);
  const numbers = names.flatMap((name) =>
    starts.flatMap((start) => (name.startsWith(start) ? [Number.parseInt(name.slice(start.length), 10)] : [])),
  );
  return [...new Set(numbers)].sort((a, b) => a - b);
}

/** The executions of a plan in order, for the initial inventory. Batches of equivalent nodes are merged into one execution. */
export function executionsOf(inventory: Inventory, plan: Plan): StepExecution[] {
  const population = buildPopulation(inventory, plan);
  const apart = plan.course?.apart;
  type Enclosing = Pick<StepExecution, 'batch' | 'within' | 'numbers'> & { readonly suffix: string };
  const sequence = (steps: readonly Step[], enclosing: Enclosing): StepExecution[] => steps.flatMap((step) => expand(step, enclosing));
  function expand(step: Step, enclosing: Enclosing): StepExecution[] {
    const { suffix, within, numbers, batch } = enclosing;
    if (step.kind === 'parallel') {
      const inner = { ...enclosing, within: [...within, step.id + suffix] };
      return [
        {
          id: step.id + suffix,
          step,
          batch: EMPTY_BATCH,
          branches: step.steps.map((one) => expand(one, inner)),
          within,
          closes: [],
          numbers,
        },
      ];
    }
    if (step.kind === 'sequence') {
      const id = step.id + suffix;
      return closing(sequence(step.steps, { ...enclosing, within: [...within, id] }), id, step, batch);
    }
    if (step.kind === 'action' && !hasNodes(step))
      return [{ id: step.id + suffix, step, batch, branches: [], within, closes: [], numbers }];
    const batches = stepBatchesOf(inventory, population, step, suffix, apart);
    const several = batches.length > 1 || (batches[0]?.batch.rounds ?? 1) > 1;
    const numbered = (number: number) => (several ? [...numbers, number] : numbers);
    if (step.kind === 'action')
      return (batches.length === 0 ? [{ batch: EMPTY_BATCH, suffix, number: 1 }] : batches).map((turn) => ({
        id: step.id + turn.suffix,
        step,
        batch: turn.batch,
        branches: [],
        within,
        closes: [],
        numbers: numbered(turn.number),
      }));
    return batches.flatMap((turn) => {
      const id = step.id + turn.suffix;
      const own = sequence(step.steps, { ...turn, within: [...within, id], numbers: numbered(turn.number) });
      return closing(own, id, step, turn.batch);
    });
  }
  return sequence(plan.steps, { batch: EMPTY_BATCH, within: [], numbers: [], suffix: '' });
}

/** Records that a group ends with the last of its executions. */
const closing = (executions: readonly StepExecution[], id: string, step: EachStep | SequenceStep, batch: Batch): StepExecution[] =>
  executions.map((one, index) => (index === executions.length - 1 ? { ...one, closes: [...one.closes, { id, step, batch }] } : one));

export const hasNodes = (step: ActionStep): step is ActionStep & Required<Pick<ActionStep, 'nodes'>> => step.nodes !== undefined;

/** The action executions, including those in parallel branches. */
export const leafExecutions = (planned: readonly StepExecution[]): StepExecution[] =>
  planned.flatMap((execution) => (execution.step.kind === 'parallel' ? execution.branches.flatMap(leafExecutions) : [execution]));

/** The id of the outermost group that ends with an execution, or its own. */
export const outermostEndingWith = ({ id, closes }: StepExecution): string => closes.at(-1)?.id ?? id;

export const waitAfter = ({ step, closes }: StepExecution): number =>
  [step, ...closes.map((one) => one.step)].reduce((sum, { wait }) => sum + (wait?.most ?? 0), 0);

/** The gates and waits that precede each action, by execution id. */
export function waitConditionsOf(planned: readonly StepExecution[]): Map<string, Hold> {
  const holds = new Map<string, Hold>();
  for (const [index, execution] of planned.entries()) {
    for (const branch of execution.branches) for (const [id, hold] of waitConditionsOf(branch)) holds.set(id, hold);
    const before = planned[index - 1];
    if (!before) continue;
    const ended = [before.step, ...before.closes.map(({ step }) => step)];
    const gates = ended.flatMap((step) => step.gates);
    const waits = ended.flatMap(({ wait }) => wait ?? []);
    if (gates.length + waits.length === 0) continue;
    const first =
      execution.branches.length === 0 ? [execution] : execution.branches.flatMap((branch) => leafExecutions(branch).slice(0, 1));
    for (const { id } of first) holds.set(id, { after: before.id, gates, waits });
  }
  return holds;
}

/** The id of one batch of a possibly merged execution, by default the first. */
export const batchName = ({ step, numbers }: StepExecution, number = numbers.at(-1)): string =>
  step.id + (number === undefined ? '' : [...numbers.slice(0, -1), number].map((one) => `#${one}`).join(''));

/** The likely duration in milliseconds, including the waits between merged batches. */
export function likelyDurationOf({ step, batch, branches }: StepExecution): number {
  if (step.kind === 'parallel')
    return Math.max(0, ...branches.map((planned) => planned.reduce((sum, execution) => sum + likelyDurationOf(execution), 0)));
  const rounds = Math.max(1, batch.rounds);
  return (step.duration ?? DEFAULT_ACTION_DURATIONS[step.action]).likely * rounds + (step.wait?.likely ?? 0) * (rounds - 1);
}

/** An execution that a name refers to, and the id of its first matching batch, which may be merged with others (`Course.apart`). */
export interface ExecutionMatch {
  readonly execution: StepExecution;
  readonly first: string;
  /** The name selects one batch. */
  readonly single: boolean;
}

/**
 * The actions that a name refers to, in order. It can be a step, a batch (`reboot#2`), the batch of a node (`reboot@worker-7`) or a group.
 */
export function findExecutions(inventory: Inventory, planned: readonly StepExecution[], name: string): ExecutionMatch[] {
  const all = leafExecutions(planned);
  const known = new Set(all.flatMap(({ step, within }) => [step.id, ...within.map(withoutBatchNumbers)]));
  const [, step = name, node] = known.has(name) ? [] : (/^(.+)@([^@]+)$/.exec(name) ?? []);
  const [, base = step, numbers = ''] = known.has(step) ? [] : (/^(.+?)((?:#\d+)+)$/.exec(step) ?? []);
  const wanted = numbers.split('#').slice(1).map(Number);
  return all.flatMap((execution): ExecutionMatch[] => {
    const { step: own, within, numbers: has, batch } = execution;
    if (own.id !== base && !within.some((outer) => withoutBatchNumbers(outer) === base)) return [];
    const last = has.length - 1;
    const fits = wanted.every((number, index) => {
      const from = has[index] ?? 1;
      return number >= from && number < from + (index === last ? Math.max(1, batch.rounds) : 1);
    });
    const round = node === undefined ? 0 : roundOf(inventory, batch, node);
    if (!fits || round === undefined) return [];
    const first = batchName(execution, last < 0 ? undefined : (wanted[last] ?? has[last]! + round));
    return [{ execution, first, single: node !== undefined || wanted.length > 0 }];
  });
}

/** The likely time until an action begins, including waits, in milliseconds. */
export function timeBefore(planned: readonly StepExecution[], id: string): number | undefined {
  let before = 0;
  for (const execution of planned) {
    if (execution.id === id && execution.step.kind === 'action') return before;
    for (const inner of execution.branches) {
      const within = timeBefore(inner, id);
      if (within !== undefined) return before + within;
    }
    before +=
      (execution.step.kind === 'action' && execution.step.async ? 0 : likelyDurationOf(execution)) + (execution.step.wait?.likely ?? 0);
  }
  return undefined;
}

const withoutBatchNumbers = (id: string): string => id.replace(/(?:#\d+)+$/, '');

/** The round, from 0, that contains a node. Undefined if the node is not in the batch. */
function roundOf(inventory: Inventory, { parts, turn }: Batch, node: string): number | undefined {
  let before = 0;
  for (const part of parts) {
    const own = new NodeSet([part]);
    if (own.hasName(inventory, node)) {
      const first = part.first ?? 1;
      const number = part.first === undefined ? 1 : Number(/\d+$/.exec(node)?.[0] ?? first);
      return turn === undefined ? 0 : Math.floor((before + number - first) / turn);
    }
    before += sizeOfPart(part);
  }
  return undefined;
}
