import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { requiresPrograms } from '../requires.js';
import { compare } from './runtime-api/compare.js';

requiresPrograms(
  test,
  'haproxy',
  'socat',
  'bash',
)('the servers of HAProxy are in the simulated states after each runtime command', async () => {
  for (let seed = 1; seed <= 12; seed++) assert.equal(await compare(seed), [...Array(5).fill('agrees'), 'doubt']);
});

test.run();
