/** The nodes on which a rescheduled pod may run. The simulation picks one of them, and the real scheduler may pick another. */
import { ignoresCordons } from '../../../kubernetes/scheduler/filters/node-unschedulable.js';
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { hasTrait } from '../../../model/actions.js';
import { append, countLeading } from '../../../model/collections.js';
import { findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { namesOfPart, type NodeSet, partNamed } from '../../../model/node-set.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { taintsOf } from '../actions/taint.js';
import type { ClosedNodes } from '../scheduler/state/cordons-and-taints.js';
import type { WorkloadFacts } from '../workload/facts.js';
import { noExecuteTolerationTime } from '../workload/tolerations.js';

/** A moment at which a pod is scheduled, or may be. */
interface Moment {
  /** The position of the latest step that has begun. */
  readonly position: number;
  readonly closed: ClosedNodes;
}

/** A step that removes pods from its nodes. */
export interface Clearance extends Moment {
  readonly execution: TimelineStep;
  readonly nodes: NodeSet;
  /** The workloads that the step names, if it names any. */
  readonly named: ReadonlySet<WorkloadFacts> | undefined;
}

/** What limits the scheduler's choice for one pod. Free resources and other pods are ignored, which can only add nodes. */
export interface Choice {
  readonly facts: WorkloadFacts;
  readonly fits: (node: Node) => boolean;
  /** When the pod and its predecessors were scheduled. On another node, a predecessor would not have been evicted. */
  readonly moments: readonly Moment[];
}

/** Whether a step may remove pods from the nodes that it names. */
export function isClearance({ action, parts }: TimelineStep): boolean {
  const removesPods = action === 'surge' || action === 'taint' || hasTrait(action, 'evictsPods') || hasTrait(action, 'discardsHost');
  return removesPods && parts.length > 0;
}

function removes({ execution: { step }, named }: Clearance, facts: WorkloadFacts): boolean {
  if (named) return named.has(facts);
  if (step.action !== 'taint') return matchesSelectorString(facts.labels, step.flags?.podSelector);
  return taintsOf(step).some(({ taint, on }) => on && taint.effect === 'NoExecute' && noExecuteTolerationTime(facts, taint) === 0);
}

/** Whether no taint or cordon of the plan keeps a workload off a node. */
function isOpen({ closed }: Moment, facts: WorkloadFacts, node: string): boolean {
  if (closed.isTainted(node, facts)) return false;
  return ignoresCordons(facts) || !closed.isUnschedulable(node);
}

/** Whether a pod may run on a node when the step at a position begins. */
export type NodeTest = (choice: Choice, node: string, position: number) => boolean;

/** `clearances` are in the order of the plan. */
export function createNodeTest(inventory: Inventory, clearances: readonly Clearance[]): NodeTest {
  const byEntry = new Map<string, Clearance[]>();
  for (const clearance of clearances) {
    for (const entry of clearance.nodes.entries()) append(byEntry, entry, clearance);
  }
  const whileSchedulable = new Map<string, readonly Clearance[]>();
  const firstChances = new Map<Choice, number>();

  function fitsNode({ fits }: Choice, name: string): boolean {
    const node = findNode(inventory, name);
    return node !== undefined && fits(node);
  }

  /** The position from which a pod that arrives on a node is still there at `position`. */
  function undisturbedSince({ facts }: Choice, node: string, position: number): number {
    const last = byEntry
      .get(partNamed(inventory, node).entry)
      ?.findLast((one) => one.position < position && one.nodes.hasName(inventory, node) && removes(one, facts));
    if (!last) return 0;
    const { action } = last.execution;
    const mayReturn = hasTrait(action, 'targetsPods') || (hasTrait(action, 'cordons') && ignoresCordons(facts));
    return mayReturn ? last.position : last.position + 1;
  }

  /** The position of the first step that may find the pod and move it again. */
  function firstChance(choice: Choice): number {
    const moment = choice.moments[0]!;
    const accepts = (node: string): boolean => fitsNode(choice, node) && isOpen(moment, choice.facts, node);
    for (let index = countLeading(clearances, (one) => one.position <= moment.position); index < clearances.length; index++) {
      const clearance = clearances[index]!;
      if (!removes(clearance, choice.facts)) continue;
      if (clearance.execution.parts.some((part) => namesOfPart(part).some(accepts))) return clearance.position;
    }
    return Infinity;
  }

  return (choice, node, position) => {
    if (!fitsNode(choice, node)) return false;
    const since = undisturbedSince(choice, node, position);
    if (choice.moments.some((moment) => moment.position >= since && isOpen(moment, choice.facts, node))) return true;
    const candidates = whileSchedulable.getOrInsertComputed(node, () => clearances.filter(({ closed }) => !closed.isUnschedulable(node)));
    for (let index = countLeading(candidates, (one) => one.position < position) - 1; index >= 0; index--) {
      const one = candidates[index]!;
      if (one.position < since || one.position < firstChances.getOrInsertComputed(choice, () => firstChance(choice))) break;
      if (removes(one, choice.facts) && isOpen(one, choice.facts, node)) return true;
    }
    return false;
  };
}
