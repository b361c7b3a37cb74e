import { hasTrait } from '../../../model/actions.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import type { ActionStep, Step } from '../../../model/plan.js';
import type { Population } from '../nodes/population.js';
import { batchesOf } from '../plan/batches.js';
import { disruptsNodesOrPods } from '../workload/disruptive-steps.js';
import { refersToPodSet } from '../workload/pod-names.js';
import type { PodSet } from '../workload/pod-set.js';

/** The steps that have yet to take pods off each host. */
export interface UpcomingDisruptions {
  /** The hosts on which a pod of the set would be disrupted: first those that are not drained before, then in the order of the plan. */
  readonly hostsFor: (set: PodSet) => readonly string[];
  readonly begin: (step: ActionStep, hosts: readonly string[]) => void;
}

interface Disruption {
  readonly step: ActionStep;
  /** Grows in the order of the plan. */
  readonly position: number;
}

function removesPods(step: ActionStep): boolean {
  const { action, operation = '' } = step;
  if (action === 'taint') return operation.endsWith(':NoExecute');
  return disruptsNodesOrPods(step) && !/^(?:cordon|uncordon|start|run)$/.test(action);
}

/** Computed once for all runs. */
const disruptionsByHost = memoize((population: Population) =>
  memoize((inventory: Inventory): ReadonlyMap<string, readonly Disruption[]> => {
    const found = new Map<string, Disruption[]>();
    let position = 0;
    function visit(step: Step, enclosing: readonly string[]): void {
      const batches = 'nodes' in step && step.nodes ? batchesOf(inventory, population, step.nodes, step.batch) : [{ hosts: enclosing }];
      for (const { hosts } of batches)
        if (step.kind !== 'action') for (const inner of step.steps) visit(inner, hosts);
        else
          for (const host of hostsDisruptedBy(step, hosts))
            found.getOrInsertComputed(host, (): Disruption[] => []).push({ step, position: position++ });
    }
    for (const step of population.steps) visit(step, []);
    return new Map([...found].filter(([host]) => population.hosts.has(host)));
  }),
);

const hostsDisruptedBy = (step: ActionStep, own: readonly string[]): readonly string[] =>
  step.affects?.nodes ?? (removesPods(step) ? own : []);

export function createUpcomingDisruptions(inventory: Inventory, population: Population): UpcomingDisruptions {
  /** Most runs never ask for hosts, so steps are only recorded. */
  const begun: [ActionStep, readonly string[]][] = [];
  let remaining: Map<string, readonly Disruption[]> | undefined;

  function catchUp(): ReadonlyMap<string, readonly Disruption[]> {
    remaining ??= new Map(disruptionsByHost(population)(inventory));
    for (const [started, hosts] of begun.splice(0))
      for (const host of hostsDisruptedBy(started, hosts)) {
        const own = remaining.get(host) ?? [];
        const index = own.findIndex(({ step }) => step.id === started.id);
        if (index >= 0) remaining.set(host, own.toSpliced(index, 1));
      }
    return remaining;
  }

  return {
    begin: (step, hosts) => void begun.push([step, hosts]),
    hostsFor(set) {
      const namesSet = memoize(({ pods }: ActionStep) => pods?.some((name) => refersToPodSet(name, set, inventory.dns?.provider)));
      const concerns = ({ step }: Disruption): boolean => namesSet(step) ?? step.action !== 'surge';
      const isEviction = ({ step }: Disruption): number => Number(hasTrait(step.action, 'evictsPods'));
      const next = [...catchUp()].flatMap(([host, own]) => {
        const first = own.find(concerns);
        // A surge moves the pod away without harm.
        return first && first.step.action !== 'surge' ? { host, ...first } : [];
      });
      return next.sort((a, b) => isEviction(a) - isEviction(b) || a.position - b.position).map(({ host }) => host);
    },
  };
}
