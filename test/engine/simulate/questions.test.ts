import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { createChoices, describeScenario } from '../../../src/engine/simulate/engine/choices.js';
import { durationQuestion, delayQuestion } from '../../../src/engine/simulate/engine/questions.js';

const place = { file: 'plan.yaml', pointer: '' };

function describe(picks, ask) {
  const scenario = { picks: new Map(Object.entries(picks)), bias: 'likely' };
  const choices = createChoices(scenario);
  ask(choices);
  return describeScenario({ scenario, taken: choices.taken }, new Map(choices.asked.map((uncertainty) => [uncertainty.key, uncertainty])));
}

test("the condition for a step's duration is phrased correctly, whatever the step is called", () => {
  const range = { least: 0, likely: 60_000, most: 600_000 };
  const { conditions } = describe({ a: 2, b: 0, c: 2 }, (choices) => {
    choices.range('a', range, durationQuestion('x; y: z takes', 'takes', ' to start'), place);
    choices.range('b', range, durationQuestion('cordon', 'takes'), place);
    choices.range('c', range, delayQuestion('the standby takes over'), place);
  });
  assert.equal(conditions, ['x; y: z takes takes 10m to start', 'cordon takes no time', 'the standby takes over after 10m']);
});

test('the condition for an unknown fact uses its own clause or else its name, and omits the likely value', () => {
  const clauses = ['api has a standby', 'api has no standby'];
  const described = describe({ a: 1, b: 1, c: 0 }, (choices) => {
    choices.fact({ key: 'a', what: 'whether api has a standby', options: ['yes', 'no'], clauses, place });
    choices.fact({ key: 'b', what: 'failurePolicy of vault', options: ['Fail', 'Ignore'], place });
    choices.fact({ key: 'c', what: 'the mode', options: ['abrupt', 'graceful'], place });
  });
  assert.equal(described, {
    when: 'whether api has a standby: no; failurePolicy of vault: Ignore',
    conditions: ['api has no standby', 'failurePolicy of vault is Ignore'],
  });
});

test.run();
