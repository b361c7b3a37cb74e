import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { NO_EFFECT, EVENT_RANK, startClock } from '../../../src/engine/simulate/engine/clock.js';
import { propertyTests, randomIntegers } from '../../property.js';

const test = suite('clock');
const property = propertyTests(test);

test('the simulation clock runs events by time, then rank, then insertion order', () => {
  const clock = startClock();
  const seen: string[] = [];
  clock.schedule(20, EVENT_RANK.world, () => seen.push('d'));
  clock.schedule(10, EVENT_RANK.plan, () => seen.push('c'));
  clock.schedule(10, EVENT_RANK.world, () => seen.push('a'));
  clock.schedule(10, EVENT_RANK.world, () => seen.push('b'));
  while (clock.step());
  assert.equal(seen, ['a', 'b', 'c', 'd']);
  assert.is(clock.now, 20);
});

test('the simulation clock never goes back: an event scheduled in the past happens now', () => {
  const clock = startClock();
  const times: number[] = [];
  clock.schedule(50, EVENT_RANK.world, () => clock.schedule(10, EVENT_RANK.world, () => times.push(clock.now)));
  while (clock.step());
  assert.equal(times, [50]);
});

test('reports whether a clock step had an effect or was marked as changed', () => {
  const clock = startClock();
  clock.schedule(1, EVENT_RANK.world, () => NO_EFFECT);
  clock.schedule(2, EVENT_RANK.world, () => NO_EFFECT);
  clock.schedule(2, EVENT_RANK.world, () => {});
  clock.schedule(3, EVENT_RANK.world, () => NO_EFFECT);
  clock.schedule(4, EVENT_RANK.world, () => NO_EFFECT);
  const stirred: boolean[] = [];
  while (clock.step()) {
    stirred.push(clock.hasChanged);
    if (clock.now === 2) clock.markChanged();
  }
  assert.equal(stirred, [false, true, true, false]);
});

property('the simulation clock keeps its order over thousands of events', ({ forSeeds }) => {
  forSeeds({ seed: 7, cases: 1 }, (seed, checked) => {
    const pick = randomIntegers(seed);
    const clock = startClock();
    const executed: [number, number, number][] = [];
    for (let seq = 0; seq < 3000; seq++) {
      const time = pick(97);
      const rank = pick(4);
      clock.schedule(time, rank, () => executed.push([time, rank, seq]));
    }
    while (clock.step());
    assert.is(executed.length, 3000);
    const sorted = [...executed].sort((a, b) => a[0] - b[0] || a[1] - b[1] || a[2] - b[2]);
    assert.equal(executed, sorted);
    checked();
  });
});

test.run();
