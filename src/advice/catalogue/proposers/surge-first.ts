/** Moves Deployments off a node by a rolling restart before its drain, as `drainable` and `waves --prepare` advise. */
import { subjectOf } from '../../../engine/decision/subjects.js';
import { uniqueBy } from '../../../model/collections.js';
import { workloadPath } from '../../../model/inventory.js';
import { type Action, actionsOf, type ActionStep, type Step } from '../../../model/plan.js';
import { qualifiedName } from '../../../model/resource.js';
import type { ImpactKind } from '../../../model/impacts/kinds.js';
import {
  formatStepIds,
  insertedStep,
  type MitigationCandidate,
  perMember,
  type Proposer,
  replaceSteps,
  stepsCausing,
} from '../mitigation.js';
import { surgeObstacle } from '../../../kubernetes/software/obstacles.js';
import { formatWorkloadNames, workloadMitigation } from '../workload-groups.js';
import { workloadBehind } from '../scaling.js';
import { blockingWorkloads } from './blocked-drain.js';

const AVOIDABLE: readonly ImpactKind[] = ['service-unreachable', 'dns-resolution', 'admission-refused', 'drain-blocked'];
const DRAINS: ReadonlySet<Action> = new Set<Action>(['drain']);

export const surgeFirst: Proposer = (context) => {
  const { inventory, plan, impacts } = context;
  // A moved pod may land on a node that is drained later. No step fits between the drains that a platform performs.
  const drains = actionsOf(plan.steps).filter(({ action, pool, unwritten }) => action === 'drain' && !pool && !unwritten);
  if (!stepsCausing(context, AVOIDABLE, DRAINS).some((step) => drains.includes(step))) return [];
  const outages = impacts.filter(
    ({ kind, covered, worst }) => !covered && AVOIDABLE.includes(kind) && (kind === 'drain-blocked' || worst.fraction === 1),
  );
  const harmed = uniqueBy(outages, ({ kind, target }) => `${kind} ${target}`).flatMap(
    ({ kind, target = '' }) => subjectOf(inventory, { kind, target })?.workloads ?? [],
  );
  const blocking = blockingWorkloads(context).flatMap((facts) => workloadBehind(inventory, facts) ?? []);
  const movable = [...new Set([...harmed, ...blocking])]
    .filter((workload) => surgeObstacle(inventory, workload) === undefined)
    .map((workload) => ({ label: qualifiedName(workload), path: workloadPath(workload) }));

  function proposeFor(workloads: readonly (typeof movable)[number][]): MitigationCandidate {
    const pods = workloads.map(({ path }) => path);
    const withSurge = (drain: ActionStep): Step[] => [
      insertedStep(drain, { id: `surge-before-${drain.id}`, action: 'surge', pods, ...(drain.nodes && { nodes: drain.nodes }) }),
      drain,
    ];
    return {
      change: `move ${formatWorkloadNames(workloads)} with a cordon and a rolling restart before ${formatStepIds(drains.map(({ id }) => id))}`,
      kind: 'step',
      inventory,
      plan: replaceSteps(plan, drains, (drain) =>
        drain.batch === undefined ? withSurge(drain) : perMember(inventory, drain, `each-${drain.id}`, withSurge),
      ),
    };
  }
  return movable.length > 0 ? [workloadMitigation(movable, proposeFor)] : [];
};
