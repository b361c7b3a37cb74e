/** Every normal end has undone its cordons, or has retired the node. */
import { mayUndo, type StepPart } from '../../../model/procedure.js';
import { isStale } from '../lifecycle.js';
import type { PropertyCheck, Visit } from '../observer.js';
import { collectOutcomes, type Outcome, undecidedAt } from '../outcomes.js';

export const putBack: PropertyCheck = ({ parts }) => {
  const outcomes = collectOutcomes('put-back', parts);
  /** An uncordon without a drain on its path may finish what another run has begun. */
  let strayUncordon: StepPart | undefined;
  /** The unknown work after which a check waits for the node. Other unknown work may retire it. */
  const awaited = new Set<StepPart>();
  /** The step with which some path retires the node of a drain. */
  const retirements = new Map<StepPart, StepPart>();
  const workOf = new Map<Outcome['place'], StepPart>();

  function leave({ node, values }: Visit, isEnd: boolean): void {
    const { cordon, work, isOff, hasFailed, unreadUndo, unreadCheck } = node;
    if (cordon && isOff) retirements.set(cordon, work ?? cordon);
    if (!cordon || !work || isOff || hasFailed) return;
    workOf.set(cordon.at, work);
    // A procedure may leave its last node cordoned because that has failed a check.
    const unknown = unreadUndo ?? (isEnd ? unreadCheck : undefined);
    if (unknown) outcomes.add({ fault: 'left-cordoned', place: cordon.at, step: cordon, undecidedAt: unknown.at }, values);
    // A node that was cordoned before the run is meant to stay so.
    const mayBeMeant = unknown ?? node.cordonQuery;
    if (!unreadUndo) outcomes.add({ fault: mayBeMeant ? 'never-uncordoned' : 'left-cordoned', place: cordon.at, step: cordon }, values);
  }

  function settled(outcome: Outcome): Outcome[] {
    const { fault, step, place } = outcome;
    if (fault === 'uncordoned-before-return' || fault === 'other-uncordoned') return [outcome];
    if (outcomes.holdsSomewhere(step)) return fault === 'left-cordoned' ? [outcome] : [];
    const work = workOf.get(place)!;
    const mayRetire = mayUndo(work) && !awaited.has(work);
    const unknown = retirements.get(step) ?? strayUncordon ?? (mayRetire || work.effect === 'unread' ? work : undefined);
    const never: Outcome = { ...outcome, fault: 'never-uncordoned' };
    return [unknown ? undecidedAt(unknown.at, never) : never];
  }

  return {
    step({ node, nodes, values }, step) {
      if (step.effect === 'retire' && node.cordon) retirements.set(node.cordon, step);
      if (step.effect !== 'uncordon') return;
      if (node.cordon && node.work) outcomes.hold(node.cordon, values);
      if (!node.work && !nodes.values().some(({ cordon }) => cordon)) strayUncordon ??= step;
      for (const { cordon, work } of step.nodes && !node.cordon ? nodes.values() : [])
        if (cordon && work) outcomes.add({ fault: 'other-uncordoned', place: step.at, step: cordon, undecidedAt: step.at }, values);
    },
    check({ node, values }, { observes, canFail, node: watched }) {
      const { hastyUncordon, unchecked } = node;
      const awaitsReturn =
        observes === 'renewed' ||
        observes === 'down' ||
        (observes === 'ready' && !isStale(node)) ||
        (observes === 'unknown' && canFail && watched !== undefined);
      if (hastyUncordon && awaitsReturn)
        outcomes.add({ fault: 'uncordoned-before-return', place: hastyUncordon.at, step: unchecked!, attempt: hastyUncordon }, values);
      if (node.work && (observes === 'ready' || observes === 'renewed')) awaited.add(node.work);
    },
    // The work on a batch of drained nodes takes no further one out of service.
    next: (visit, { nodes = [] }) =>
      visit.node.job || nodes.some((name) => visit.nodes.get(name)?.drain) ? undefined : leave(visit, false),
    end: (visit) => leave(visit, true),
    outcomes: () => outcomes.all().flatMap(settled),
  };
};
