/** Whether a workload has a Ready pod, or is about to get one, when a step begins. */
import { CORDON } from '../../../kubernetes/scheduler/filters/taint-toleration.js';
import { type Node, type Workload, workloadPath, workloadsReferredTo } from '../../../model/inventory.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { staticFilter } from '../../simulate/scheduler/static-filters.js';
import { workloadFacts } from '../../simulate/workload/facts.js';
import type { World } from '../relation.js';
import { groupOfWorkload } from './pod-groups.js';
import { changedPods } from './pods.js';
import { coversName } from './targets.js';

/** A list of pods may be a selection, so only a status or a complete list proves that none is Ready. */
function isReadyInInput({ pods = [], replicas, readyReplicas }: Workload): boolean {
  if (pods.some(({ ready, terminating }) => ready !== false && !terminating)) return true;
  if (replicas === 0) return false;
  return readyReplicas === undefined ? pods.length < (replicas ?? 1) : readyReplicas > 0;
}

const uncordoned = (node: Node): Node => ({
  ...node,
  unschedulable: false,
  taints: (node.taints ?? []).filter(({ key }) => key !== CORDON.key),
});

/** Whether a pod that the input shows without a node may run on one that the plan has uncordoned. The simulation leaves it Pending. */
function hasNodeAgain({ inventory }: World, workload: Workload, earlier: readonly TimelineStep[]): boolean {
  if (!workload.pods?.some(({ node }) => node === undefined)) return false;
  const facts = workloadFacts(inventory).find(({ key }) => key === workloadPath(workload));
  const uncordons = earlier.filter(({ action }) => action === 'uncordon').map((execution) => coversName(execution, inventory));
  const opened = inventory.nodes.filter(({ name, unschedulable }) => unschedulable && uncordons.some((covers) => covers(name)));
  return facts !== undefined && opened.some((node) => node.ready !== false && staticFilter(facts)(uncordoned(node)));
}

/** `earlier` are the steps that have started before. */
export function isRunningAt(world: World, workload: Workload, execution: TimelineStep, earlier: readonly TimelineStep[]): boolean {
  const { inventory } = world;
  const scalesIt = ({ action, step }: TimelineStep): boolean =>
    action === 'scale' && workloadsReferredTo(inventory, step.workload ?? '').includes(workload);
  const replicas = earlier.findLast(scalesIt)?.step.replicas;
  if (replicas === 0) return false;
  if (replicas !== undefined && (workload.replicas === 0 || isReadyInInput(workload))) return true;
  if (hasNodeAgain(world, workload, earlier)) return true;
  const pods = changedPods(world, [groupOfWorkload(inventory, workload)], execution);
  return pods ? pods.some(({ isNew, listed }) => isNew || listed?.ready !== false) : isReadyInInput(workload);
}
