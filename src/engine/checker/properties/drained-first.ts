/** Work that can stop the pods of a node follows a drain of that node that succeeded. */
import { cordons, type StepPart, stepsIn } from '../../../model/procedure.js';
import { isIdle, type NodeState, stopsHost, stopsPods } from '../lifecycle.js';
import { cordonedRefs } from '../nodes.js';
import type { PropertyCheck, Visit } from '../observer.js';
import { collectOutcomes, type Fault, type Lapse, type Outcome, undecidedAt } from '../outcomes.js';
import { isKnownWork } from '../work.js';

/** A restart leaves the pods running, but its author shows that it belongs in a drain. */
const isMeantForDrain = ({ uncordon, wasIdle, cordonQuery, unread }: NodeState, step: StepPart): boolean =>
  (isKnownWork(step) || step.effect === 'install-kubelet') && !unread && ((wasIdle && uncordon) ?? cordonQuery) !== undefined;

/** The rest of the work on a node needs no drain of its own. */
const followsStop = ({ undrainedStop, uncordon }: NodeState, step: StepPart): boolean =>
  undrainedStop !== undefined && !uncordon && (stopsHost(undrainedStop) || !stopsHost(step));

/** Its drain may have been meant for another node. */
const awaitsStop = ({ drain, work }: NodeState): boolean => drain === 'done' && !(work && isKnownWork(work));

const at = (attempt: NonNullable<Outcome['attempt']>): Pick<Outcome, 'attempt' | 'place'> => ({ attempt, place: attempt.at });

export const drainedFirst: PropertyCheck = ({ parts }) => {
  const outcomes = collectOutcomes('drained-first', parts);
  const named = cordonedRefs(parts);
  const steps = stepsIn(parts);
  const hasDrains = steps.some(cordons);
  const isAddressed = (step: StepPart): boolean =>
    named.has(step.node) || steps.some((one) => one.effect === 'uncordon' && one.node === step.node);

  /** The drains and the uncordons that have work between them on some path. */
  const aroundWork = new Set<Outcome['attempt']>();

  /** A path may skip the work of a drain. That does not make the drain one for the work on another host. */
  const isForOtherWork = ({ fault, attempt, step }: Outcome): boolean =>
    aroundWork.has(attempt) && (fault === 'drained-late' || (fault === 'uncordoned-early' && !named.has(step.node)));

  function undrained({ node, nodes }: Visit, step: StepPart): Lapse {
    if (node.uncordon) return { fault: 'uncordoned-early', ...at(node.uncordon) };
    if (node.cordon) return { fault: 'only-cordoned', ...at(node.cordon) };
    if (node.cordonQuery) return { fault: 'cordon-taken-for-drain', ...at(node.cordonQuery) };
    return {
      fault: 'no-drain',
      place: step.at,
      attempt: [...nodes.values()].findLast(awaitsStop)?.cordon,
      // The drain may be that of this host under another name.
      undecidedAt: hasDrains && !named.has(step.node) ? step.at : undefined,
      dependsOnRole: step.effect !== 'unknown' && !isAddressed(step),
    };
  }

  /** The cluster may have a reason to skip a drain, such as a node without workloads. */
  function settled(outcome: Outcome, _index: number, all: readonly Outcome[]): Outcome[] {
    const hasFault = (wanted: Fault): boolean => all.some(({ fault, step }) => fault === wanted && step === outcome.step);
    const isLate = hasFault('drained-late');
    if (outcome.fault === 'drained-late' && hasFault('uncordoned-early')) return [];
    if (isLate && outcome.fault !== 'drained-late' && outcome.fault !== 'uncordoned-early') return [];
    if (outcome.undecidedAt) return [outcome];
    const isSkipped = (outcome.fault === 'no-drain' || outcome.fault === 'only-cordoned') && outcomes.holdsSomewhere(outcome.step);
    if (isSkipped) return [undecidedAt(outcome.place, outcome)];
    const isNeverDrained = outcome.fault === 'cordon-taken-for-drain' && !outcomes.holdsSomewhere(outcome.step);
    if (!isNeverDrained) return [outcome];
    return stopsPods(outcome.step, {}) ? [{ ...outcome, fault: 'no-drain', place: outcome.step.at }] : [];
  }

  function noteLateDrain({ node, values }: Visit, isReopened: boolean): void {
    const step = node.undrainedWork;
    if (step && isIdle(node) && (isReopened || step.nodes)) outcomes.add({ fault: 'drained-late', ...at(node.cordon!), step }, values);
  }

  /** A later step may move the pods, and a later query may find that they are gone. */
  function afterFailedDrain({ cordon, unread, unreadCheck }: NodeState): Lapse {
    const query = unreadCheck?.observes === 'host' ? undefined : unreadCheck;
    const move = unread?.effect === 'unread' ? unread : undefined;
    return { fault: 'drain-ignored', ...at(cordon!), undecidedAt: (query ?? move)?.at };
  }

  function lapseOf(visit: Visit, step: StepPart): Lapse | undefined {
    const { node } = visit;
    if (node.drain === 'failed') return afterFailedDrain(node);
    const needsDrain = stopsPods(step, node) || isMeantForDrain(node, step);
    if (followsStop(node, step) || !(needsDrain || step.effect === 'stop-service')) return undefined;
    const lapse = undrained(visit, step);
    return { ...lapse, undecidedAt: needsDrain ? (node.unread?.at ?? lapse.undecidedAt) : step.at };
  }

  return {
    step(visit, step, isWork) {
      const { node, values } = visit;
      if (step.effect === 'uncordon') noteLateDrain(visit, true);
      if (step.effect === 'uncordon' && node.drain === 'done' && node.work) aroundWork.add(step).add(node.cordon);
      const isEarly = step.effect === 'install-kubelet' && node.wasIdle;
      if (step.effect === 'change' && step.node !== undefined && !step.nodes && node.wasIdle && node.uncordon && !node.unread)
        outcomes.add({ fault: 'uncordoned-early', ...at(node.uncordon), step }, values);
      if (!isWork && !isEarly && (step.effect === 'unknown' || !stopsPods(step, node))) return;
      if (node.drain === 'done' || node.isRetired) return outcomes.hold(step, values);
      const lapse = lapseOf(visit, step);
      if (lapse) outcomes.add({ ...lapse, step }, values);
    },
    next: (visit) => noteLateDrain(visit, false),
    end: (visit) => noteLateDrain(visit, false),
    outcomes: () =>
      outcomes
        .all()
        .filter(
          ({ step, attempt }) =>
            step.effect !== 'change' || !(attempt?.kind === 'step' && attempt.effect === 'uncordon' && aroundWork.has(attempt)),
        )
        .map((one) => (isForOtherWork(one) ? { ...undecidedAt(one.step.at, one), fault: 'no-drain' as const } : one))
        .flatMap(settled),
  };
};
