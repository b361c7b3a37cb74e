import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { sampleOf } from '../long.js';
import { requiresPrograms } from '../requires.js';
import { compare } from './runtime-api/compare.js';
import { compareSilence } from './runtime-api/silence.js';

requiresPrograms(
  test,
  'haproxy',
  'socat',
  'bash',
)('the servers of HAProxy are in the simulated states after each runtime command', async () => {
  const seeds = Array.from({ length: 12 }, (_, index) => index + 1);
  for (const seed of sampleOf(seeds, 4)) assert.equal(await compare(seed), [...Array(5).fill('agrees'), 'doubt']);
});

requiresPrograms(
  test,
  'haproxy',
  'socat',
  'bash',
  'openssl',
)('each client that hangs on a silent server is predicted', async () => {
  const trials = await compareSilence([1, 2, 3, 4, 5]);
  assert.equal(
    trials.filter(({ hangs, isPredicted }) => hangs && !isPredicted),
    [],
  );
  assert.ok(trials.some(({ hangs }) => hangs));
  assert.ok(trials.some(({ isPredicted }) => !isPredicted));
});

test.run();
