/** Before an unattended run takes the next node, a check has passed that only the recovered node can pass. */
import type { StepPart } from '../../../model/procedure.js';
import type { NodeState } from '../lifecycle.js';
import { cordonedRefs } from '../nodes.js';
import type { PropertyCheck, Visit } from '../observer.js';
import { collectOutcomes, type Lapse, type Outcome } from '../outcomes.js';

function lapseOf({ unchecked, failedCheck, weakCheck, strayCheck, unreadCheck, unread }: NodeState): Lapse {
  const undecidedAt = (unreadCheck ?? unread)?.at;
  if (weakCheck) return { fault: 'check-passes-at-once', place: weakCheck.at, attempt: weakCheck, undecidedAt };
  if (failedCheck) return { fault: 'check-ignored', place: failedCheck.at, attempt: failedCheck, undecidedAt };
  return { fault: 'no-check', place: unchecked!.at, attempt: strayCheck ?? unreadCheck, undecidedAt };
}

const returnsAtOnce = ({ effect, isAwaited }: StepPart): boolean => effect === 'reboot' && !isAwaited;

export const checkedBeforeNext: PropertyCheck = ({ parts }) => {
  const outcomes = collectOutcomes('checked-before-next', parts);
  const named = cordonedRefs(parts);
  /** The reboots whose nodes get pods or clients again before a check. */
  const reopened = new Set<StepPart>();

  /** A check that passes at once is the mistake, whatever follows its failure. */
  const isShadowed = ({ fault, place, undecidedAt }: Outcome, all: readonly Outcome[]): boolean =>
    fault === 'check-ignored' &&
    !undecidedAt &&
    all.some((other) => other.fault === 'check-passes-at-once' && other.place === place && !other.undecidedAt);

  function leave({ node, values }: Visit): void {
    const step = node.unchecked;
    const hasFaultyCheck = (node.weakCheck ?? node.failedCheck) !== undefined;
    if (!step || node.job) return;
    const dependsOnRole = step.effect !== 'unknown' && !named.has(step.node) && !node.cordon && !hasFaultyCheck;
    outcomes.add({ ...lapseOf(node), step, dependsOnRole }, values);
  }

  return {
    step(visit, { effect, reopens }) {
      const { unchecked } = visit.node;
      if (!reopens || !unchecked || !returnsAtOnce(unchecked)) return;
      reopened.add(unchecked);
      // A cordon only keeps pods away, but a member of a load balancer gets clients at once.
      if (effect !== 'uncordon')
        outcomes.add({ fault: 'reopened-unchecked', place: unchecked.at, step: unchecked, undecidedAt: unchecked.at }, visit.values);
    },
    check({ node, values }, check, after) {
      const step = node.work ?? node.cordon;
      if (check.observes === 'old-value' && step) outcomes.add({ fault: 'check-never-ends', place: check.at, step }, values);
      if (node.unchecked && !after.unchecked) outcomes.hold(node.unchecked, values);
    },
    next: leave,
    /** The last node needs a check only if the procedure means to have one, or relies on that node. */
    end(visit) {
      const { unchecked, weakCheck, failedCheck } = visit.node;
      if (unchecked?.nodes && returnsAtOnce(unchecked) && (weakCheck || (reopened.has(unchecked) && !failedCheck))) leave(visit);
    },
    outcomes: () => outcomes.all().filter((one, _, all) => !isShadowed(one, all)),
  };
};
