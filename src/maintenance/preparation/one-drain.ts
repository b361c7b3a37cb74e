/** Chooses the commands that `premortem drainable` suggests running before a drain, to avoid downtime or data loss. */
import { servingOf } from '../../kubernetes/serving.js';
import type { Preparation } from '../../model/maintenance.js';
import { qualifiedName } from '../../model/resource.js';
import { buildPlacementCommands, commandsBeforeDrain, workloadsWithRemedy } from '../../kubernetes/procedure/waves/preparation.js';
import type { Timeline } from '../../model/timeline.js';
import type { Prepared } from '../../model/work.js';
import type { ClusterWithPolicy } from '../cluster-with-policy.js';
import { drainDepth } from '../drains.js';
import { harmsByWorkload, type Outcome, outcomeOf } from '../what-if.js';
import { DRAIN_STEP, drainsFile, loadPlan, planText } from '../plans.js';
import { chooseRemedies, type RemedySimulator } from '../../advice/before-drain.js';
import { buildPlacementSteps, surgeSteps } from './steps.js';

const reachesDrain = ({ steps, stuck }: Timeline): boolean =>
  (stuck?.step ?? 'drain') === 'drain' && steps.some(({ action }) => action === 'drain');

/** Chooses the restarts, switchovers and waits that make a drain safer. `isThorough` must be what produced `drain`. */
export function prepareDrain(
  cluster: ClusterWithPolicy,
  nodes: readonly string[],
  drain: Outcome,
  isThorough: boolean,
  prepares: Exclude<Prepared, false> = true,
): Preparation {
  const { inventory } = cluster;
  const simulate: RemedySimulator = (candidates) => {
    const steps = [
      ...buildPlacementSteps(buildPlacementCommands(inventory, candidates, [nodes])[0]!, nodes, '1'),
      ...surgeSteps(workloadsWithRemedy(candidates, 'surge'), '1', nodes),
      { id: 'drain', ...DRAIN_STEP, nodes },
    ];
    // The plan keeps the name and file of the unprepared drain, so that the user's baselines and ignore entries still match.
    const { plan } = loadPlan(inventory, planText('drain', steps), drainsFile(inventory));
    const prepared = outcomeOf(cluster, { ...plan, name: drain.timeline.plan }, drainDepth(isThorough));
    return reachesDrain(prepared.timeline) ? harmsByWorkload(prepared) : undefined;
  };
  const { remedies, ...result } = chooseRemedies(inventory, harmsByWorkload(drain), simulate, prepares);
  return {
    ...result,
    kinds: [...new Set(remedies.map(({ kind }) => kind))],
    commands: commandsBeforeDrain(inventory, remedies, nodes),
    unprobed: workloadsWithRemedy(remedies, 'surge').flatMap((one) => (servingOf(inventory, one)?.lacksProbe ? qualifiedName(one) : [])),
  };
}
