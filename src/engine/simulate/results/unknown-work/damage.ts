/** Simulates the permanent loss of the hosts on which some steps run. */
import { uniqueBy } from '../../../../model/collections.js';
import type { ImpactKind } from '../../../../model/impacts/kinds.js';
import type { Pair } from '../../../../model/plan.js';
import { LIKELY_SCENARIO } from '../../engine/choices.js';
import { simulateRun } from '../../engine/run.js';
import { buildPopulation } from '../../nodes/build-population.js';
import type { StepExecution } from '../../plan/executions.js';
import { failureOf } from '../../plan/fault.js';

/** The outages of a whole cluster, causes first. A pod that waits for its own drained node is no further loss. */
const CLUSTER_OUTAGES: readonly ImpactKind[] = ['etcd-no-quorum', 'api-unavailable', 'pod-network', 'dns-resolution'];

/** Returns the outage that remains if each of the executions breaks its hosts. Hosts of one kind share a run. */
export function damageIn({ plan, inventory }: Pair): (executions: readonly StepExecution[]) => ImpactKind | undefined {
  const population = buildPopulation(inventory, plan);
  const results = new Map<string, { readonly kind: ImpactKind | undefined }>();
  /** The hosts of the control plane, etcd, the API's load balancers and DNS are each of their own kind. */
  const keyHostsOf = ({ batch }: StepExecution): string[] => batch.hosts.filter((host) => population.hosts.get(host)?.hasOwnClass);

  function simulate(executions: readonly StepExecution[]): ImpactKind | undefined {
    const lost = executions.map((execution) => ({ at: execution.id, step: failureOf(keyHostsOf(execution), execution.step) }));
    const course = { lost, until: executions.at(-1)!.id };
    const { intervals } = simulateRun(inventory, { ...plan, course }, LIKELY_SCENARIO, population);
    return CLUSTER_OUTAGES.find((kind) => intervals.some((interval) => interval.kind === kind && interval.to === null));
  }

  return (all) => {
    const executions = uniqueBy(
      all.filter((one) => keyHostsOf(one).length > 0),
      (one) => keyHostsOf(one).join(),
    );
    if (executions.length === 0) return undefined;
    return results.getOrInsertComputed(executions.flatMap(keyHostsOf).join(), () => ({ kind: simulate(executions) })).kind;
  };
}
