import { hasTrait } from '../../../../model/actions.js';
import type { Faults, OneMoreFault } from '../../../../model/answers.js';
import type { Inventory } from '../../../../model/inventory.js';
import type { Plan } from '../../../../model/plan.js';
import { LIKELY_SCENARIO } from '../../engine/choices.js';
import type { Population } from '../../nodes/population.js';
import { withFault } from '../../plan/fault.js';
import type { Run } from '../../engine/run.js';
import type { SimulationTask } from '../../explore/work.js';
import { impactWeightFrom, worsenedImpacts } from './impacts.js';

/** The limit on step executions for all faults together. */
const MAX_EXECUTIONS = 6000;

/** Fails each individually simulated host at each remaining step, in the likely scenario. Beyond the limit, it samples evenly. */
export function* analyzeExtraFaults(inventory: Inventory, plan: Plan, population: Population, likely: Run): SimulationTask<Faults> {
  const { next = 0, lost = [] } = plan.course ?? {};
  const steps = likely.steps.filter(({ from, step }) => !step.fault && from >= next);
  const gone = new Set(lost.flatMap(({ step }) => step.nodes!.names));
  const hosts = [...population.hosts.keys()].filter((host) => !gone.has(host));
  // A host that the step itself stops cannot fail in addition.
  const all = steps.flatMap(({ id, step: { action }, nodes }) =>
    hosts.filter((host) => !hasTrait(action, 'stopsHost') || !nodes.includes(host)).map((host) => ({ host, step: id })),
  );
  const most = Math.max(1, Math.floor(MAX_EXECUTIONS / Math.max(1, steps.length)));
  const tried = all.length <= most ? all : Array.from({ length: most }, (_, index) => all[Math.floor((index * all.length) / most)]!);
  const trials = tried.flatMap((fault) => {
    const changed = withFault(inventory, plan, fault);
    return changed ? [{ fault, job: { inventory, plan: changed, scenario: LIKELY_SCENARIO } }] : [];
  });
  const runs = yield trials.map(({ job }) => job);
  const faults = trials.flatMap(({ fault }, index): OneMoreFault[] => {
    const begins = runs[index]!.steps.find(({ step }) => step === trials[index]!.job.plan.course!.lost!.at(-1)!.step)?.from ?? 0;
    const breaks = worsenedImpacts(withoutOwnEviction(runs[index]!, fault.host), likely, begins, population.total);
    return breaks.length > 0 ? [{ ...fault, breaks }] : [];
  });
  const weightOf = ({ breaks }: OneMoreFault) =>
    breaks.reduce((sum, { times }) => times.reduce((all, one) => all + impactWeightFrom(one), sum), 0);
  return { faults: faults.sort((a, b) => weightOf(b) - weightOf(a)), tried: runs.length, of: all.length };
}

/** Evicting the failed host's own pods is expected, and no additional impact. */
const withoutOwnEviction = (run: Run, host: string): Run => ({
  ...run,
  intervals: run.intervals.filter(({ kind, class: key }) => kind !== 'pod-eviction' || key.node !== host),
});
