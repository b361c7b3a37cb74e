import type { Inventory } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import type { ReportedProgress } from './progress.js';
import { leafExecutions, findExecutions, type StepExecution, executionsOf } from './executions.js';

/** The operator's report that a step of a running plan began or ended. */
export interface ReportedEvent {
  /** A step, a batch (`reboot#2`), or the batch of a node (`reboot@worker-7`). */
  readonly step: string;
  readonly what: 'began' | 'ended';
}

/** The executions that reported events refer to. */
export interface EventSubject {
  /** The plan, with the named batches unmerged. */
  readonly plan: Plan;
  readonly executions: readonly StepExecution[];
  /** The actions that a name refers to, in order. Empty if the plan has no such step. */
  readonly of: (step: string) => readonly StepExecution[];
}

export function eventSubjectOf(inventory: Inventory, plan: Plan, steps: readonly string[]): EventSubject {
  const whole = executionsOf(inventory, plan);
  const apart = steps.flatMap((step) => findExecutions(inventory, whole, step).flatMap(({ first, single }) => (single ? [first] : [])));
  const splitPlan = apart.length === 0 ? plan : { ...plan, course: { ...plan.course, apart: [...(plan.course?.apart ?? []), ...apart] } };
  const executions = apart.length === 0 ? whole : executionsOf(inventory, splitPlan);
  return { plan: splitPlan, executions, of: (step) => findExecutions(inventory, executions, step).map(({ execution }) => execution) };
}

/** `at` is in milliseconds from the start of the plan. */
export type TimedEvent = ReportedEvent & { readonly at: number };

/** A group begins with its first action and ends with its last. Parallel branches begin together. */
export function progressFromEvents({ of, executions }: EventSubject, events: readonly TimedEvent[], now: number): ReportedProgress {
  const began = new Map<string, number>();
  const ended = new Map<string, number>();
  const startedGroups = new Set<string>();
  for (const { step, what, at } of events) {
    const all = of(step);
    const beside = executions.find((execution) => leafExecutions([execution]).includes(all[0]!))?.branches ?? [];
    const branches = beside.map((branch) => leafExecutions(branch).filter((leaf) => all.includes(leaf))).filter(({ length }) => length > 0);
    for (const branch of branches.length > 0 ? branches : [all])
      if (what === 'began') began.set(branch[0]!.id, at);
      else ended.set(branch.at(-1)!.id, at);
    if (what === 'began' && (all.length > 1 || all[0]!.batch.rounds > 1)) for (const { id } of all) startedGroups.add(id);
  }
  return { began, ended, now, startedGroups };
}

/** Two events whose reported times contradict the order of the plan. */
export interface OrderConflict {
  readonly earlier: ReportedEvent;
  readonly later: ReportedEvent;
}

export function findOrderConflict(executions: readonly StepExecution[], { began, ended }: ReportedProgress): OrderConflict | undefined {
  type Moment = ReportedEvent & { readonly at: number };
  let found: OrderConflict | undefined;
  const walk = (list: readonly StepExecution[], since: Moment | undefined): Moment | undefined =>
    list.reduce((before, { id, branches: beside }) => {
      const splitPlan = [
        { step: id, what: 'began' as const, at: began.get(id) },
        { step: id, what: 'ended' as const, at: ended.get(id) },
      ];
      let last = before;
      for (const { at, ...event } of splitPlan) {
        if (at === undefined) continue;
        if (last && at < last.at) found ??= { earlier: last, later: event };
        last = { ...event, at };
      }
      const branches = beside.flatMap((moments) => walk(moments, before) ?? []);
      return branches.reduce<Moment | undefined>((latest, one) => (latest && latest.at >= one.at ? latest : one), last);
    }, since);
  walk(executions, undefined);
  return found;
}
