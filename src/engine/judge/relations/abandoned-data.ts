import { movedDataOf } from '../../../kubernetes/software/moved-data.js';
import { hasTrait } from '../../../model/actions.js';
import type { Workload } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { dataLossHarm } from '../facts/data-loss.js';
import { targetOf, targetOfParts } from '../facts/pods.js';
import { partsOf } from '../facts/targets.js';
import { relation, type Row, unknownRow, type World } from '../relation.js';
import { type DataOwner, dataOwnersOf } from './data.js';

const fields = {
  step: { type: 'string', what: "the step's id" },
  name: { type: 'string', what: 'the workload as namespace/name; for a group, the first name and a count', fact: 'workloads' },
  kind: { type: 'string', what: 'the kind of the workload', fact: 'workloads' },
  reached: { type: 'bool', what: 'true, or unknown if the nodes of its pods are not listed', fact: 'pods' },
  onNodes: { type: 'bool', what: 'true, or unknown if its volumes are not listed', fact: 'volumes' },
  everyCopy: { type: 'bool', what: 'whether the plan deletes every node that holds the data', fact: 'pods' },
} as const;

/** Whether a drain may separate a pod from its hostPath data. The simulation knows if the pod cannot move, or if its peers copy the data. */
function mayLeaveData({ inventory, timeline }: World, workload: Workload, { id }: TimelineStep): boolean {
  const { volumes, nodeSelector } = workload;
  if (!volumes) return true;
  const isPinned = volumes.some(({ type }) => type === 'local') || nodeSelector?.['kubernetes.io/hostname'] !== undefined;
  if (isPinned || !movedDataOf(inventory, workload)?.staysOnNode) return false;
  const stopped = timeline.pods?.find(({ step }) => step === id)?.pods ?? [];
  const own = stopped.filter((pod) => pod.workload === qualifiedName(workload));
  return own.length === 0 || own.some(({ loses }) => loses !== undefined);
}

function rowOf(world: World, owner: DataOwner, execution: TimelineStep, everyCopy: boolean | undefined): Row<typeof fields> | undefined {
  const { workloads, name, nodes, onNodes } = owner;
  const first = workloads[0]!;
  const { has } = targetOf(execution, world.inventory);
  const reached = nodes?.some(has);
  const isDrain = execution.action === 'drain';
  if (reached === false || (isDrain && !mayLeaveData(world, first, execution))) return undefined;
  const what = isDrain ? 'the hostPath data that stays on a drained node' : 'the data on a deleted node';
  const harmed = workloads.filter(({ pods }) => pods?.some(({ node }) => has(node)));
  return {
    values: { step: execution.id, name, kind: first.kind, reached, onNodes, everyCopy },
    place: placeOf(first, 'name'),
    places: { ...(first.volumes && { onNodes: placeOf(first, 'volumes') }) },
    of: qualifiedName(first),
    harms: harmed.map((workload) => dataLossHarm(qualifiedName(workload), what, execution, !isDrain && everyCopy === true)),
  };
}

const deletesNodes = ({ action }: TimelineStep): boolean => hasTrait(action, 'discardsHost');

export const abandonedData = relation({
  name: 'abandonedData',
  what: 'Node-local data, at each step that deletes one of its nodes or drains its pod away from it. One row of unknowns if workloads are missing.',
  example: 'abandonedData.step == step.id && abandonedData.everyCopy',
  fields,
  rows(world) {
    const { inventory, timeline } = world;
    if (inventory.workloads.length === 0 && inventory.unsaid?.has('workloads'))
      return [unknownRow(fields, placeOf(inventory, 'workloads'), 'workloads')];
    const deletions = (world.whole ?? world).timeline.steps.filter(deletesNodes);
    const deletedParts = deletions.flatMap((execution) => partsOf(execution, inventory));
    const deleted = targetOfParts(deletedParts, inventory);
    const owners = dataOwnersOf(inventory).filter(({ onNodes }) => onNodes !== false);
    return timeline.steps
      .filter((execution) => execution.action === 'drain' || deletesNodes(execution))
      .flatMap((execution) => owners.flatMap((owner) => rowOf(world, owner, execution, owner.nodes?.every(deleted.has)) ?? []));
  },
});
