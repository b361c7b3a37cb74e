/** Compares the simulation by node class with one that simulates every node separately. */
import type * as fc from 'fast-check';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { propertyTests } from '../property.js';
import { type Case, cases, SAMPLE, impactsOf, type Move } from './generate.js';
import { naive, planEventsOf } from './naive.js';

const test = suite('simulation by node class against simulation of single nodes');
const property = propertyTests(test);

/** Three masters at least, each rebooted once at most, and no DNS pod on one that is: what the plain model knows how to play. */
const plain: fc.Arbitrary<Case> = cases
  .filter(({ masters }) => masters >= 3)
  .map((made): Case => {
    const seen = new Set<number>();
    const moves = made.moves.flatMap((move): Move[] => {
      if (move.do === 'reboot') return seen.has(move.master) ? [] : (seen.add(move.master), [move]);
      return [move.do === 'evict' ? { ...move, to: -1 } : move];
    });
    return { ...made, workers: Math.min(made.workers, 12), dns: made.dns.map((host) => (seen.has(host) ? -1 : host)), moves };
  })
  .filter(({ moves }) => moves.length > 0);

/** The slack around an event: phases of timers, an endpoint's way through the API, a client's dial timeout. */
const NEAR = 40;

property('simulating node classes and single nodes gives the same counts of stale watches and failing DNS lookups', async ({ forAll }) => {
  let compared = 0;
  await forAll(plain, { ...SAMPLE, cases: 150, inCi: 50, minChecked: 140 }, (made, checked) => {
    const events = planEventsOf(made);
    const impacts = impactsOf(made);
    const recoveries = impacts.flatMap(({ from, to }) => [from / 1000, ...(to === null ? [] : [to / 1000])]);
    const seconds = Array.from({ length: 60 }, (_, i) => Math.round(((events.end + 2400) * (i + 0.5)) / 60)).filter(
      (second) => ![...events.events, ...recoveries].some((event) => second >= event - 1 && second <= event + NEAR),
    );
    if (seconds.length === 0) return;
    const expected = naive(made, events, seconds);
    for (const second of seconds) {
      const now = impacts.filter(({ from, to }) => from <= second * 1000 && (to === null || to > second * 1000));
      const staleNodes = now.filter(({ kind }) => kind === 'service-routing-stale').reduce((sum, { nodes }) => sum + nodes, 0);
      const failing = now.filter(({ kind }) => kind === 'dns-resolution').reduce((sum, { nodes, fraction }) => sum + nodes * fraction, 0);
      const { deaf: wantedDeaf, failing: wantedFailing } = expected.get(second)!;
      // An interval counts the nodes that were hit when it began; a rebooted host's own node leaves it early.
      const left = 0.5 * events.stops.filter(({ from }) => from <= second).length;
      const agrees = (real: number, wanted: number) => real > wanted - 1e-6 && real < wanted + left + 1e-6;
      assert.ok(agrees(staleNodes, wantedDeaf), `at ${second} s: ${staleNodes} nodes deaf, one by one ${wantedDeaf}`);
      assert.ok(agrees(failing, wantedFailing), `at ${second} s: ${failing} nodes fail, one by one ${wantedFailing}`);
      compared++;
      checked();
    }
  });
  assert.ok(compared > 1000, `only ${compared} moments were compared`);
});

test.run();
