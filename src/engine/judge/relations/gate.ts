import { everyStep } from '../../../model/plan.js';
import { placeOf } from '../../../model/place.js';
import { reasonIdentity } from '../../../model/wording.js';
import { isHealthCheck, stopsDespiteChecks } from '../facts/ignored-checks.js';
import { relation } from '../relation.js';
import { withoutDirectSecrets } from '../../../source/secrets/find.js';

export const gate = relation({
  name: 'gate',
  what: 'A gate in the plan: a built-in condition or a command.',
  example: 'gate.opaque',
  fields: {
    step: { type: 'string', what: 'id of the step whose gate it is' },
    gate: { type: 'string', what: 'the condition, or the command' },
    opaque: { type: 'bool', what: 'whether it is a command, whose result cannot be simulated' },
    never: { type: 'bool', what: 'whether it blocks indefinitely in any simulated scenario' },
    why: { type: 'string', what: 'why it blocks, as a clause; empty if it passes' },
    since: { type: 'double', what: 'when it starts blocking, in seconds since the plan started; 0 if it passes' },
    certainty: {
      type: 'string',
      what: 'the certainty that it blocks; empty if it passes',
      words: ['certain', 'likely', 'possible', ''],
    },
    despiteFailure: {
      type: 'string',
      what: 'for a health check between two members of the control plane, the step that stops the second even if it fails; otherwise empty',
    },
  },
  rows({ plan, inventory, timeline, whole }) {
    const { stuck } = timeline;
    const stops = stopsDespiteChecks({ plan, inventory }, (whole ?? { timeline }).timeline.steps);
    return everyStep(plan.steps).flatMap((step) =>
      step.gates.map((condition) => {
        const text = typeof condition === 'string' ? condition : condition.command;
        const here = stuck?.step === step.id && stuck.gate === text ? stuck : undefined;
        const unprotected = condition === step.gates.find(isHealthCheck) ? stops.get(step.id) : undefined;
        return {
          values: {
            step: step.id,
            gate: text,
            opaque: typeof condition === 'object',
            never: here !== undefined,
            why: here?.why ?? '',
            since: (here?.since ?? 0) / 1000,
            certainty: here?.certainty ?? '',
            despiteFailure: unprotected?.id ?? '',
          },
          identity: { gate: typeof condition === 'string' ? text : withoutDirectSecrets(text), ...(here && { why: reasonIdentity(here) }) },
          place: placeOf(step, 'gate'),
          ...(unprotected && { places: { despiteFailure: placeOf(unprotected, 'action') } }),
          of: step.id,
          steps: [step.id],
        };
      }),
    );
  },
});
