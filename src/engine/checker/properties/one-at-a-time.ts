/** No more nodes are out of service than a cluster can spare, counting those that a failure has left out. */
import type { Place } from '../../../model/place.js';
import type { NodeRef, StepPart } from '../../../model/procedure.js';
import { type NodeState, stopsPods } from '../lifecycle.js';
import { UNLISTED } from '../members.js';
import type { PropertyCheck, Visit } from '../observer.js';
import { collectOutcomes, type Outcome } from '../outcomes.js';
import { isKnownWork } from '../work.js';

/** Whether two named nodes are too many depends on the cluster. A list that the text does not give may be all of them. */
const areTooMany = (names: readonly NodeRef[]): boolean => names.length > 2 || UNLISTED.every((name) => names.includes(name));

const together = ({ name, nodes }: Visit, isOut: (node: NodeState) => boolean): NodeRef[] => [
  name,
  ...[...nodes].filter(([other, node]) => other !== name && isOut(node)).map(([other]) => other),
];

export const oneAtATime: PropertyCheck = ({ parts }) => {
  const outcomes = collectOutcomes('one-at-a-time', parts);
  /** Nodes whose drain is never undone are being retired. */
  const undone = new Set<StepPart>();
  /** The drains whose nodes are meant to stay cordoned while the next is drained. */
  const ofBatches = new Set<StepPart>();
  const drainOf = new Map<StepPart, StepPart>();

  function takeNode(visit: Visit, step: StepPart, job: Place): void {
    const names = together(visit, (node) => node.job !== undefined);
    const dependsOnRole = step.effect !== 'drain' && step.effect !== 'unknown' && !visit.node.cordon;
    const undecidedAt = areTooMany(names) ? undefined : job;
    if (names.length > 1) outcomes.add({ fault: 'concurrent', place: job, step, undecidedAt, dependsOnRole }, visit.values);
  }

  /** An unknown list that is drained as a whole may be meant as one batch. */
  function workInBatch(visit: Visit, step: StepPart, drain: StepPart): void {
    const names = together(visit, (node) => node.drain === 'done' && !node.work && !node.job && !node.hasFailed);
    if (names.length === 1) return;
    drainOf.set(step, drain);
    const undecidedAt = names.length > 2 ? undefined : drain.at;
    outcomes.add({ fault: 'all-drained', place: drain.at, step, attempt: drain, undecidedAt }, visit.values);
  }

  /** Only a cluster can tell how many nodes it can spare. */
  const overlap = (place: Place, step: StepPart, { values }: Visit): void =>
    outcomes.add({ fault: 'concurrent', place, step, undecidedAt: place }, values);

  /** On a cluster, each step that has taken one of the nodes gets a repair. */
  function noteOthers(visit: Visit, job: Place | undefined): void {
    const { name, node, nodes } = visit;
    for (const [other, { job: own, drain, cordon, work }] of nodes) {
      const isWaiting = drain === 'done' && !work && node.drain === 'done' && !node.work;
      const step = work ?? cordon;
      if (other !== name && step && ((job && own) || isWaiting)) overlap(job ?? step.at, step, visit);
    }
  }

  function counts({ fault, step, undecidedAt }: Outcome): boolean {
    if (undecidedAt) return true;
    if (fault === 'skipped-while-cordoned') return undone.has(step) && !ofBatches.has(step);
    if (fault === 'concurrent') return step.effect !== 'drain' || undone.has(step);
    return fault !== 'all-drained' || undone.has(drainOf.get(step)!);
  }

  return {
    step(visit, step, isWork, { job, batch }) {
      const { node } = visit;
      if (step.effect === 'uncordon' && node.cordon) undone.add(node.cordon);
      if (step.disrupts && step.nodes!.length > 1) overlap(step.at, step, visit);
      const stops = step.effect !== 'shutdown' && stopsPods(step, node) && (isWork || step.effect !== 'unknown');
      const takes = stops || (isWork && node.drain === 'done' && step.effect !== 'shutdown');
      // Whether services may stop together, or hosts that stay down, depends on their roles.
      const isBesideOthers = job !== undefined && together(visit, (other) => other.job !== undefined).length > 1;
      if (!takes && (step.disrupts ?? isKnownWork(step)) && isBesideOthers) overlap(job, step, visit);
      if (step.disrupts) noteOthers(visit, job);
      // Drains that are undone later are a maintenance, whatever its work is.
      if (step.effect === 'drain' && job && !step.nodes) takeNode(visit, step, job);
      if (!takes) return;
      if (job) takeNode(visit, step, job);
      else if (batch) overlap(batch, step, visit);
      else if (node.drain === 'done' && !node.work) workInBatch(visit, step, node.cordon!);
    },
    next({ node, values }, { effect }) {
      const { cordon, drain, work, job, unreadCheck, failedCheck } = node;
      const unread = node.unread ?? (unreadCheck?.observes === 'outcome' ? unreadCheck : undefined);
      if (!cordon || job || !drain || effect !== 'drain') return;
      if (drain === 'done' && !work && !node.hasFailed) ofBatches.add(cordon);
      else if (node.hasFailed && !failedCheck && !node.isOff)
        outcomes.add({ fault: 'skipped-while-cordoned', place: cordon.at, step: cordon, undecidedAt: unread?.at }, values);
    },
    throttle(visit, loop) {
      const { node, nodes } = visit;
      const step = node.work ?? node.cordon;
      if (node.job && step && nodes.size > 0) overlap(loop, step, visit);
    },
    outcomes: () => outcomes.all().filter(counts),
  };
};
