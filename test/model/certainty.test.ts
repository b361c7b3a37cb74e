import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { mostCertain } from '../../src/model/impacts/certainty.js';
import type { Impact } from '../../src/model/timeline.js';
import { impact } from '../engine/judge/world.js';

const test = suite('model/certainty');

const MINUTE = 60_000;
const dns = (given: Partial<Impact>) => impact('dns-resolution', { cause: [], ...given });
const certain = dns({ certainty: 'certain', from: 0, to: MINUTE, nodes: 2, fraction: 0.5 });
const likely = (more: Partial<Impact>) => dns({ certainty: 'likely', from: MINUTE, to: 2 * MINUTE, nodes: 2, fraction: 0.5, ...more });
const possible = dns({ certainty: 'possible', from: 0, to: null, nodes: 20, fraction: 1 });

test('an outage is described by its certain impacts unless the likely ones are much worse', () => {
  assert.equal(mostCertain([likely({}), certain, possible]), { told: [certain], certainty: 'certain' });
  assert.equal(mostCertain([certain, likely({ to: null, fraction: 0, pinned: true })]).told, [certain], 'single flows, however long');
});

test('an outage is described by its likely impacts if the certain ones are a small part', () => {
  for (const worse of [likely({ to: 31 * MINUTE }), likely({ nodes: 20 }), likely({ to: null })])
    assert.equal(mostCertain([worse, certain, possible]), { told: [worse, certain], certainty: 'likely' });
  const endless = { ...certain, to: null };
  const more = likely({ to: null, nodes: 20 });
  assert.equal(mostCertain([endless, more]).certainty, 'likely', 'neither ends, and more nodes are hit');
});

test('an outage without certain impacts is described by its likely or possible ones', () => {
  const one = likely({});
  assert.equal(mostCertain([possible, one]), { told: [one], certainty: 'likely' });
  assert.equal(mostCertain([possible]), { told: [possible], certainty: 'possible' });
  assert.equal(mostCertain([]), { told: [], certainty: undefined });
});

test.run();
