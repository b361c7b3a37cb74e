import { list } from '../../model/list.js';
import type { ActionStep, Step } from '../../model/plan.js';
import type { WorkloadFacts } from '../../engine/simulate/workload/facts.js';
import { type MitigationCandidate, type Owner, ownerOf, ownersOf } from './mitigation.js';

const MAX_NAMES = 3;

/** Cluster DNS, which the operator can change, and all other workloads as one group, because fixing one alone leaves the outage. */
export const groupedMitigations = <Facts extends WorkloadFacts>(workloads: readonly Facts[]): (readonly Facts[])[] =>
  [workloads.filter(({ dns }) => dns), workloads.filter(({ dns }) => !dns)].filter(({ length }) => length > 0);

/** A mitigation for several workloads that can also be applied to a subset. */
export function workloadMitigation<Facts extends Pick<WorkloadFacts, 'label'>>(
  workloads: readonly Facts[],
  make: (some: readonly Facts[]) => MitigationCandidate,
): MitigationCandidate {
  if (workloads.length < 2) return make(workloads);
  const only = (numbers: readonly number[]) => make(numbers.map((number) => workloads[number]!));
  return { ...make(workloads), members: { names: workloads.map(({ label }) => label), only } };
}

export function formatWorkloadNames(workloads: readonly Pick<WorkloadFacts, 'label'>[]): string {
  const all = workloads.map(({ label }) => label);
  return all.length <= MAX_NAMES ? list(all) : `${all[0]} and ${all.length - 1} more workloads`;
}

export const workloadOwners = (workloads: readonly WorkloadFacts[]): Owner =>
  workloads.length === 1
    ? ownerOf(formatWorkloadNames(workloads))
    : ownersOf(workloads.length <= MAX_NAMES ? formatWorkloadNames(workloads) : `${workloads.length} workloads`);

/** Includes the namespace if there are several workloads, whose names may collide. */
export const scaleStepId = ({ name, namespace }: WorkloadFacts, { length }: readonly WorkloadFacts[]): string =>
  ['scale', ...(length > 1 && namespace !== undefined ? [namespace] : []), name].join('-');

export const asParallelStep = (id: string, steps: readonly ActionStep[]): Step =>
  steps.length === 1 ? steps[0]! : { kind: 'parallel', id, steps, gates: [], at: steps[0]!.at };
