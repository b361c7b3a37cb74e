/** The nodes on which a rescheduled pod may run. The simulation picks one of them, and the real scheduler may pick another. */
import { ignoresCordons } from '../../../kubernetes/scheduler/filters/node-unschedulable.js';
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { hasTrait } from '../../../model/actions.js';
import { append, countLeading } from '../../../model/collections.js';
import { findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { cached } from '../../../model/memoize.js';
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

  function accepts({ closed }: Moment, { facts, fits }: Choice, name: string): boolean {
    const node = findNode(inventory, name);
    if (!node || !fits(node) || closed.isTainted(name, facts)) return false;
    return ignoresCordons(facts) || !closed.isUnschedulable(name);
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
    const mayFind = ({ execution }: Clearance): boolean =>
      execution.parts.some((part) => namesOfPart(part).some((name) => accepts(moment, choice, name)));
    return clearances.find((one) => one.position > moment.position && removes(one, choice.facts) && mayFind(one))?.position ?? Infinity;
  }

  return (choice, node, position) => {
    const since = undisturbedSince(choice, node, position);
    if (choice.moments.some((moment) => moment.position >= since && accepts(moment, choice, node))) return true;
    const candidates = cached(whileSchedulable, node, () => clearances.filter(({ closed }) => !closed.isUnschedulable(node)));
    for (let index = countLeading(candidates, (one) => one.position < position) - 1; index >= 0; index--) {
      const one = candidates[index]!;
      if (one.position < since || one.position < cached(firstChances, choice, () => firstChance(choice))) break;
      if (removes(one, choice.facts) && accepts(one, choice, node)) return true;
    }
    return false;
  };
}
