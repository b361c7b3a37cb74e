import { describeDuration } from '../../../model/duration.js';
import { describeLeft, earlyEndsIn, leftAt } from '../facts/end-state/early-ends.js';
import { effectOf } from '../facts/end-state/leftover.js';
import { relation } from '../relation.js';

export const earlyEnd = relation({
  name: 'earlyEnd',
  what: 'A point at which a run can stop before its last step, and what it then leaves.',
  example: 'earlyEnd.cause == "deadline"',
  fields: {
    step: { type: 'string', what: 'id of the step that fails' },
    cause: {
      type: 'string',
      what: 'a deadline expires, a call is refused, an action fails, or a gate with a deadline never holds',
      words: ['deadline', 'call', 'failure', 'gate'],
    },
    certainty: { type: 'string', what: 'the certainty that it stops', words: ['certain', 'likely', 'possible'] },
    limit: { type: 'string', what: 'the deadline as text; empty for another cause, and for a check that is made once' },
    awaited: { type: 'string', what: 'what takes longer than the deadline, as a clause; empty for another cause' },
    howToState: { type: 'string', what: 'how to replace an assumed duration with the real one; empty if none is assumed' },
    skipsNode: { type: 'bool', what: 'whether the plan continues with other nodes' },
    leaves: { type: 'string', what: 'what is then out of service, as a phrase; empty if nothing is' },
    effect: { type: 'string', what: 'what the cluster then lacks, as a clause; empty if it lacks nothing' },
  },
  rows: (world) =>
    earlyEndsIn(world).map((end) => {
      const { step, cause, certainty, place, expired } = end;
      const worst = leftAt(world, end).find(({ last }) => last.loss)?.last;
      return {
        values: {
          step,
          cause,
          certainty,
          limit: expired?.deadline.after ? describeDuration(expired.deadline.after) : '',
          awaited: expired?.awaited.clause ?? '',
          howToState: expired?.awaited.howToState ?? '',
          skipsNode: expired?.deadline.skipsNode === true,
          leaves: describeLeft(world, end),
          effect: worst ? effectOf(worst) : '',
        },
        identity: { limit: `${expired?.deadline.after ?? ''}`, effect: worst ? `${worst.kind} ${worst.subject} ${worst.loss}` : '' },
        place,
        of: step,
        steps: [step],
      };
    }),
});
