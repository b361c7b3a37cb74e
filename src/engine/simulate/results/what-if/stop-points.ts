import type { StopAfter } from '../../../../model/answers.js';
import type { Inventory } from '../../../../model/inventory.js';
import type { NodePart } from '../../../../model/node-set.js';
import type { Plan } from '../../../../model/plan.js';
import { IMPACT_KINDS } from '../../../../model/impacts/kinds.js';
import { LIKELY_SCENARIO } from '../../engine/choices.js';
import { batchName, outermostEndingWith, leafExecutions, type StepExecution, executionsOf } from '../../plan/executions.js';
import type { ImpactInterval } from '../../engine/ledger.js';
import type { Run } from '../../engine/run.js';
import type { SimulationTask } from '../../explore/work.js';
import { remainingStepGaps } from './step-gaps.js';
import { definiteImpacts, impactWeightFrom, worsenedImpacts } from './impacts.js';
import { describeLeftoverState } from './leftover-state.js';

/** If continuing has impacts of its own, stopping must be this many times worse to be called worse. Our own threshold. */
const WORSE_FACTOR = 3;
/** The limit on step executions for all stop points together. */
const MAX_EXECUTIONS = 6000;

/** Stops the plan after each execution, and compares the remaining impact with that of continuing, in the likely scenario. */
export function* analyzeStopPoints(
  inventory: Inventory,
  plan: Plan,
  likely: Run,
  total: number,
): SimulationTask<{ readonly stops: readonly StopAfter[]; readonly of: number }> {
  const all = remainingStepGaps(inventory, plan, likely).map(({ after }) => after);
  const most = Math.max(1, Math.floor((2 * MAX_EXECUTIONS) / Math.max(1, likely.steps.length)));
  const tried = all.length <= most ? all : evenly(all, most);
  const runs = yield tried.map((execution) => ({
    inventory,
    plan: until(inventory, plan, execution),
    scenario: LIKELY_SCENARIO,
    watch: true as const,
  }));
  const stops = tried.map((execution, position): StopAfter => {
    const run = runs[position]!;
    const after = run.end;
    const [stop, goOn] = [impactAfter(run, after, total), impactAfter(likely, after, total)];
    const more = (one: Run, other: Run) => worsenedImpacts(one, other, after, total).map(({ kind }) => kind);
    const byGoingOn = more(likely, run);
    return {
      step: execution.id,
      stop: stop.endless ? null : Math.round(stop.sum),
      goOn: goOn.endless ? null : Math.round(goOn.sum),
      worse: stop.sum > goOn.sum * (byGoingOn.length > 0 ? WORSE_FACTOR : 1.1) + 1000,
      fails: IMPACT_KINDS.filter((kind) =>
        definiteImpacts(run).some((interval) => interval.kind === kind && impactWeightFrom(interval, after) > 0),
      ),
      byStopping: more(run, likely),
      byGoingOn,
      leaves: describeLeftoverState(inventory, run),
      general: describeLeftoverState(inventory, run, lastStepNodes(run)),
    };
  });
  return { stops, of: all.length };
}

/** An even sample in plan order, with equally many batches of each step if the limit allows one each. */
function evenly(executions: readonly StepExecution[], most: number): StepExecution[] {
  const pick = (some: readonly StepExecution[], count: number) =>
    some.length <= count ? some : Array.from({ length: count }, (_, index) => some[Math.floor((index * some.length) / count)]!);
  const groups = [...Map.groupBy(executions, ({ step }) => step).values()];
  const chosen = new Set(
    groups.length > most ? pick(executions, most) : groups.flatMap((own) => pick(own, Math.floor(most / groups.length))),
  );
  return executions.filter((execution) => chosen.has(execution));
}

/** The nodes of a run's last step, over its consecutive batches. */
function lastStepNodes({ steps }: Run): readonly NodePart[] {
  const last = steps.at(-1);
  const others = steps.findLastIndex(({ step }) => step !== last?.step);
  return steps.slice(others + 1).flatMap(({ parts }) => parts);
}

/** The plan up to an execution, or up to the first batch of a merged one. */
function until(inventory: Inventory, plan: Plan, execution: StepExecution): Plan {
  if (execution.batch.rounds <= 1) return { ...plan, course: { ...plan.course, until: outermostEndingWith(execution) } };
  const name = batchName(execution);
  const apart = { ...plan, course: { ...plan.course, apart: [...(plan.course?.apart ?? []), name] } };
  const alone = executionsOf(inventory, apart).find((one) => leafExecutions([one]).some(({ id }) => id === name));
  return { ...apart, course: { ...apart.course, until: alone ? outermostEndingWith(alone) : name } };
}

/** The impact after a time, in milliseconds of an equivalent total outage. */
function impactAfter(run: Run, after: number, total: number): { readonly sum: number; readonly endless: boolean } {
  const own = definiteImpacts(run);
  const share = ({ nodes }: ImpactInterval) => (nodes === 0 ? 1 : Math.min(1, nodes / total));
  return {
    sum: own.reduce((sum, interval) => sum + impactWeightFrom(interval, after) * share(interval), 0),
    endless: own.some(({ to }) => to === null),
  };
}
