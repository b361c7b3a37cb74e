import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { planChanges } from '../../../src/report/compare/input-changes.js';
import type { Plan } from '../../../src/model/plan.js';

const test = suite('compare/input-changes');

const plan = (order: readonly string[]) =>
  ({
    kind: 'ChangePlan',
    name: 'p',
    inventory: [],
    steps: order.map((id) => ({ kind: 'action', id, action: 'reboot' })),
  }) as unknown as Plan;
const orders = (items: readonly string[]): string[][] =>
  items.length === 0 ? [[]] : items.flatMap((first) => orders(items.filter((item) => item !== first)).map((rest) => [first, ...rest]));

test('a step is reported as moved before or after another only if their order changed', () => {
  const old = ['a', 'b', 'c', 'd', 'e'];
  for (const now of orders(old)) {
    const described = planChanges(plan(old), plan(now));
    assert.is(described.length > 0, now.join() !== old.join());
    for (const clause of described) {
      const [, moved, side, other] = /^moves (\w) \(step \d\) (?:to the end|(before|after) (\w) \(step \d\))$/.exec(clause)!;
      const isBefore = (steps: readonly string[]) => steps.indexOf(moved!) < steps.indexOf(other!);
      if (side === undefined) assert.ok(old.at(-1) !== moved, clause);
      else assert.equal([isBefore(old), isBefore(now)], side === 'before' ? [false, true] : [true, false], `${now.join(' ')}: ${clause}`);
    }
  }
  assert.equal(planChanges(plan(old), plan(['b', 'a', 'c', 'd', 'e'])), ['moves a (step 1) after b (step 2)']);
});

test('a step without an id is reported as changed if it is edited, and not at all if it only shifts', () => {
  const wait = (id: string) => ({ kind: 'action', id, action: 'wait' });
  const each = (id: string, batch: number, action = 'reboot') => ({
    kind: 'each',
    id,
    batch,
    steps: [{ kind: 'action', id: `${id}/1`, action }],
  });
  const changes = (old: readonly object[], now: readonly object[]) =>
    planChanges({ ...plan([]), steps: old } as unknown as Plan, { ...plan([]), steps: now } as unknown as Plan);
  assert.equal(changes([wait('step-1'), each('step-2', 1)], [wait('step-1'), each('step-2', 2)]), ['changes step 2: batch: 1 -> 2']);
  assert.equal(changes([each('step-1', 1)], [each('step-1', 1, 'drain')]), ['changes step 1: steps/1/action: reboot -> drain']);
  assert.equal(changes([each('step-1', 1)], [wait('step-1'), each('step-2', 1)]), ['adds step 1']);
  assert.equal(changes([wait('step-1')], [each('step-1', 1)]), ['adds step 1', 'removes step 1']);
});

test.run();
