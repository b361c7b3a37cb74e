import { actionsOf, endsPlan } from '../../../model/plan.js';
import { reasonIdentity } from '../../../model/wording.js';
import { describeLeft } from '../facts/end-state/early-ends.js';
import { relation } from '../relation.js';

export const failedCall = relation({
  name: 'failedCall',
  what: 'The first step whose call of the API fails for a given reason.',
  example: 'failedCall.action == "uncordon"',
  fields: {
    step: { type: 'string', what: 'its id' },
    action: { type: 'string', what: 'what it does' },
    why: { type: 'string', what: 'why it fails, as a clause' },
    at: { type: 'double', what: 'when it fails, in seconds since the plan started' },
    stops: { type: 'bool', what: 'whether the plan gets no further' },
    leaves: { type: 'string', what: 'what is out of service if the plan stops there, as a phrase; empty if nothing is' },
    certainty: { type: 'string', what: 'the certainty that it fails', words: ['certain', 'likely', 'possible'] },
  },
  rows: (world) =>
    (world.timeline.failedCalls ?? []).flatMap((call) => {
      const step = actionsOf(world.plan.steps).find(({ id }) => id === call.step);
      if (!step) return [];
      const { id, action, onFailure = 'stop' } = step;
      const end = world.timeline.earlyEnds?.find((one) => one.cause === 'call' && one.step === id);
      const leaves = end ? describeLeft(world, end) : '';
      return {
        values: { step: id, action, leaves, why: call.why, at: call.since / 1000, stops: endsPlan(onFailure), certainty: call.certainty },
        identity: { why: reasonIdentity(call) },
        place: call.place,
        of: id,
        steps: [id],
      };
    }),
});
