import { list } from '../../model/list.js';
import type { ActionStep, StepProgress } from '../../model/plan.js';
import { leafExecutions, type StepExecution, executionsOf } from '../../engine/simulate/plan/executions.js';
import { type MitigationCandidate, formatStepIds, type MitigationContext } from './mitigation.js';

/**
 * Adapts a mitigation to a plan that is under way. The past is unchanged, a setting applies from now on, and an inserted step whose place
 * has passed runs now if it can. Undefined if it is too late.
 */
export function adaptToPlanInProgress(
  { inventory, plan }: MitigationContext,
  change: MitigationCandidate,
): MitigationCandidate | undefined {
  const { course } = plan;
  if (course?.next === undefined) return change;
  if (change.kind === 'version' || change.ahead || change.isSeparateChange) return undefined;
  const known = new Map(course.known);
  const begun = (executions: readonly StepExecution[]) => leafExecutions(executions).filter(({ id }) => known.has(id));
  const [before, after] = [executionsOf(inventory, plan), executionsOf(inventory, change.plan)];
  if (namesOf(begun(before)) !== namesOf(begun(after))) return undefined;
  const own = new Set(leafExecutions(before).map(({ id }) => id));
  const isDue = (execution: StepExecution): boolean =>
    change.now !== undefined && leafExecutions([execution]).every(({ id }) => !own.has(id));
  const late = missed(after, known, isDue);
  if (late.some(({ id }) => own.has(id))) return undefined;
  const first = change.now === undefined ? [] : stepsToRunNow(late);
  const open = (executions: readonly StepExecution[]) =>
    leafExecutions(executions).filter((execution) => !late.includes(execution) && known.get(execution.id)?.over !== true);
  const [asIs, made] = [open(before), open(after)];
  const later = asIs.length !== made.length || made.some(({ step }, index) => step !== asIs[index]!.step);
  const set = change.inventory !== inventory;
  const balancers = change.inventory.loadBalancers !== inventory.loadBalancers;
  if (first.length === 0 && !later && !set) return undefined;
  for (const { id } of late) known.set(id, { never: true });
  for (const { id } of first) known.set(id, { from: course.next });
  const members = first.flatMap(({ member }) => member ?? []);
  return {
    ...change,
    ...(first.length > 0 && {
      atOnce: true as const,
      change: [`${change.now}${members.length > 0 ? ` (${list(members)})` : ''} now`, ...(later ? [rest(change, made, own)] : [])].join(
        ', and ',
      ),
    }),
    // Past steps keep their recorded times whatever the budgets are, but open connections depend on the old load balancer settings.
    inventory: balancers ? inventory : change.inventory,
    plan: { ...change.plan, course: { ...course, known, now: first, ...(balancers && { becomes: change.inventory }) } },
  };
}

/** Where in the rest of the plan the mitigation also applies. */
function rest({ change, now = '' }: MitigationCandidate, executions: readonly StepExecution[], own: ReadonlySet<string>): string {
  const where = change.slice(now.length).replace(/^[, ]+/, '');
  const before = executions.flatMap(({ id }, index) => (!own.has(id) && index > 0 ? [executions[index - 1]!.step.id] : []));
  return where.startsWith('after ') && before.length > 0 ? `after ${formatStepIds(before)}` : where;
}

const namesOf = (executions: readonly StepExecution[]): string => JSON.stringify(executions.map(({ id, batch }) => [id, batch.names]));

/** The executions that were skipped, because a later one has begun, or that are due, because their predecessor has ended. */
function missed(
  executions: readonly StepExecution[],
  known: ReadonlyMap<string, StepProgress>,
  isDue: (execution: StepExecution) => boolean,
): StepExecution[] {
  const hasBegun = (execution: StepExecution): boolean => leafExecutions([execution]).some(({ id }) => known.has(id));
  const last = executions.findLastIndex(hasBegun);
  const ended = last >= 0 && leafExecutions([executions[last]!]).every(({ id }) => known.get(id)?.ended === true);
  let end = last + 1;
  while (ended && executions[end] !== undefined && isDue(executions[end]!)) end++;
  return executions
    .slice(0, end)
    .flatMap((execution) =>
      hasBegun(execution) ? execution.branches.flatMap((branch) => missed(branch, known, isDue)) : leafExecutions([execution]),
    );
}

/** The distinct steps to run now. A step on the members of a batch becomes one step per member. */
function stepsToRunNow(late: readonly StepExecution[]): ActionStep[] {
  const steps = new Map<string, ActionStep>();
  for (const { step, batch } of late) {
    if (step.kind !== 'action') continue;
    const { id, at: _, ...does } = step;
    const members = does.action === 'lb-connections' && does.member === undefined && batch.count > 0 ? batch.hosts : [does.member];
    for (const member of members) {
      const own = { ...does, ...(member !== undefined && { member }) };
      const key = JSON.stringify(own);
      if (!steps.has(key)) steps.set(key, { ...own, id: `now-${steps.size + 1}-${id}`, at: step.at });
    }
  }
  return [...steps.values()];
}
