import { actionsOf } from '../../../model/plan.js';
import { placeOf } from '../../../model/place.js';
import { reasonIdentity } from '../../../model/wording.js';
import { relation } from '../relation.js';

export const halt = relation({
  name: 'halt',
  what: 'A step that cannot complete, for a reason other than a gate.',
  example: 'halt.action == "etcd-member"',
  fields: {
    step: { type: 'string', what: 'its id' },
    action: { type: 'string', what: 'what it does' },
    why: { type: 'string', what: 'why it cannot complete, as a clause' },
    since: { type: 'double', what: 'when it starts blocking, in seconds since the plan started' },
    certainty: { type: 'string', what: 'the certainty that it cannot complete', words: ['certain', 'likely', 'possible'] },
  },
  rows: ({ plan, timeline: { stuck } }) =>
    actionsOf(plan.steps)
      .filter(({ id, action }) => stuck?.step === id && stuck.gate === action)
      .map((step) => ({
        values: { step: step.id, action: step.action, why: stuck!.why, since: stuck!.since / 1000, certainty: stuck!.certainty },
        identity: { why: reasonIdentity(stuck!) },
        place: placeOf(step, 'action'),
        of: step.id,
        steps: [step.id],
      })),
});
