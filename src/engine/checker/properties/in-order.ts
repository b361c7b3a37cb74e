/** A kubelet or a release that is installed on a drained node is loaded before that node serves again. */
import type { PropertyCheck, Visit } from '../observer.js';
import { collectOutcomes, undecidedAt } from '../outcomes.js';

export const inOrder: PropertyCheck = ({ parts }) => {
  const outcomes = collectOutcomes('in-order', parts);

  /** Without a drain, the author may mean to load it later. */
  function leave({ node, values }: Visit): void {
    const { installed: step, drain, hasFailed, unread, isOff } = node;
    if (!step?.needsRestart || drain !== 'done' || hasFailed || isOff) return;
    outcomes.add({ fault: 'never-loaded', place: step.at, step, undecidedAt: unread?.at }, values);
  }

  return {
    step(visit, { effect }) {
      const { installed } = visit.node;
      if (effect === 'uncordon') leave(visit);
      else if (installed && (effect === 'reboot' || effect.startsWith('restart'))) outcomes.hold(installed, visit.values);
    },
    // The cluster may have a reason to skip the restart, such as a release that has not changed.
    outcomes: () => outcomes.all().map((one) => (outcomes.holdsSomewhere(one.step) ? undecidedAt(one.place, one) : one)),
  };
};
