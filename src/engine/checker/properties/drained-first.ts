/** Work that can stop the pods of a node follows a drain of that node that succeeded. */
import { cordons, type StepPart, stepsIn } from '../../../model/procedure.js';
import { isIdle, type NodeState, stopsPods } from '../lifecycle.js';
import { cordonedRefs } from '../nodes.js';
import type { PropertyCheck, Visit } from '../observer.js';
import { collectOutcomes, type Outcome } from '../outcomes.js';
import { isKnownWork } from '../work.js';

/** A restart leaves the pods running, but its author shows that it belongs in a drain. */
const isMeantForDrain = ({ uncordon, cordonQuery, unread }: NodeState, step: StepPart): boolean =>
  isKnownWork(step) && !unread && (uncordon ?? cordonQuery) !== undefined;

export const drainedFirst: PropertyCheck = ({ parts }) => {
  const outcomes = collectOutcomes('drained-first', parts);
  const named = cordonedRefs(parts);
  const steps = stepsIn(parts);
  const hasDrains = steps.some(cordons);
  const isAddressed = (step: StepPart): boolean =>
    named.has(step.node) || steps.some((one) => one.effect === 'uncordon' && one.node === step.node);

  function undrained({ node }: Visit, step: StepPart): Omit<Outcome, 'property' | 'step'> {
    if (node.unread) return { place: node.unread.at };
    if (node.uncordon) return { fault: 'uncordoned-early', place: node.uncordon.at };
    if (node.cordon) return { fault: 'only-cordoned', place: node.cordon.at };
    if (node.cordonQuery) return { fault: 'cordon-taken-for-drain', place: node.cordonQuery.at };
    // The drain may be that of this host under another name.
    if (hasDrains && !named.has(step.node)) return { place: step.at };
    return { fault: 'no-drain', place: step.at, dependsOnRole: step.effect !== 'unknown' && !isAddressed(step) };
  }

  /** The cluster may have a reason to skip a drain, such as a node without workloads. */
  function settled(outcome: Outcome, _index: number, all: readonly Outcome[]): Outcome[] {
    const isLate = all.some(({ fault, step }) => fault === 'drained-late' && step === outcome.step);
    if (isLate && outcome.fault !== 'drained-late') return [];
    const isSkipped = (outcome.fault === 'no-drain' || outcome.fault === 'only-cordoned') && outcomes.holdsSomewhere(outcome.step);
    if (isSkipped) return [{ ...outcome, fault: undefined }];
    const isNeverDrained = outcome.fault === 'cordon-taken-for-drain' && !outcomes.holdsSomewhere(outcome.step);
    if (!isNeverDrained) return [outcome];
    return stopsPods(outcome.step, {}) ? [{ ...outcome, fault: 'no-drain', place: outcome.step.at }] : [];
  }

  return {
    step(visit, step, isWork) {
      const { node, values } = visit;
      if (step.effect === 'uncordon' && isIdle(node) && node.undrainedWork)
        outcomes.add({ fault: 'drained-late', place: node.cordon!.at, step: node.undrainedWork }, values);
      if (!isWork && !stopsPods(step, node)) return;
      if (step.effect === 'unknown' && !isWork) return;
      if (node.drain === 'done') outcomes.hold(step, values);
      else if (node.drain === 'failed') {
        // A later step may move the pods, and a later query may find that they are gone.
        const unread =
          (node.unreadCheck?.observes === 'host' ? undefined : node.unreadCheck) ??
          (node.unread?.effect === 'unread' ? node.unread : undefined);
        outcomes.add(unread ? { place: unread.at, step } : { fault: 'drain-ignored', place: node.cordon!.at, step }, values);
      } else if (stopsPods(step, node) || isMeantForDrain(node, step)) outcomes.add({ ...undrained(visit, step), step }, values);
      else if (step.effect === 'stop-service') outcomes.add({ place: step.at, step }, values);
    },
    outcomes: () => outcomes.all().flatMap(settled),
  };
};
