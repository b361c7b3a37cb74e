/** Before an unattended run takes the next node, a check has passed that only the recovered node can pass. */
import type { NodeState } from '../lifecycle.js';
import { cordonedRefs } from '../nodes.js';
import type { PropertyCheck } from '../observer.js';
import { collectOutcomes, type Outcome } from '../outcomes.js';

function faultOf({ unchecked, failedCheck, weakCheck, unreadCheck, unread }: NodeState): Pick<Outcome, 'fault' | 'place'> {
  const unknown = unreadCheck ?? unread;
  if (unknown) return { place: unknown.at };
  if (weakCheck) return { fault: 'check-passes-at-once', place: weakCheck.at };
  if (failedCheck) return { fault: 'check-ignored', place: failedCheck.at };
  return { fault: 'no-check', place: unchecked!.at };
}

export const checkedBeforeNext: PropertyCheck = ({ parts, isAttended }) => {
  const outcomes = collectOutcomes('checked-before-next', parts);
  const named = cordonedRefs(parts);

  /** A check that passes at once is the mistake, whatever follows its failure. */
  const isShadowed = ({ fault, place }: Outcome, all: readonly Outcome[]): boolean =>
    fault === 'check-ignored' && all.some((other) => other.fault === 'check-passes-at-once' && other.place === place);

  return {
    check({ node, values }, check, after) {
      const step = node.work ?? node.cordon;
      if (check.observes === 'old-value' && step) outcomes.add({ fault: 'check-never-ends', place: check.at, step }, values);
      if (node.unchecked && !after.unchecked) outcomes.hold(node.unchecked, values);
    },
    next({ node, values }) {
      const step = node.unchecked;
      if (!step || isAttended || node.job) return;
      const dependsOnRole = step.effect !== 'unknown' && !named.has(step.node) && !node.cordon && !node.weakCheck && !node.failedCheck;
      outcomes.add({ ...faultOf(node), step, dependsOnRole }, values);
    },
    outcomes: () => outcomes.all().filter((one, _, all) => !isShadowed(one, all)),
  };
};
