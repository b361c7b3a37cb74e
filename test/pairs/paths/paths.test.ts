import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { requiresPrograms } from '../../requires.js';
import { INTENDED } from './case.js';
import { brokenIn, judge } from './judge.js';
import { brokenBy } from './properties.js';
import { scoreOf } from './score.js';
import { shellCase } from './shell.js';

const broken = (events: string, hasSucceeded: boolean) => [...brokenBy(events.split(', '), hasSucceeded)];

for (const mistake of ['none', 'ignored drain', 'ignored check'] as const)
  requiresPrograms(test, 'bash')(`Bash labels the first script with this mistake as intended: ${mistake}`, () => {
    let seed = 1;
    while (shellCase(seed).mistake !== mistake) seed++;
    assert.equal(brokenIn(judge(shellCase(seed))), INTENDED[mistake]);
  });

test('only nodes that one call drains are a batch', () => {
  assert.equal(broken('cordon a 1, cordon b 1, uncordon a, uncordon b', true), []);
  assert.equal(broken('cordon a 1, cordon b 2, uncordon a, uncordon b', true), ['one at a time']);
});

test('only a run that fails or stops may leave its node cordoned', () => {
  assert.equal(broken('cordon a 1', false), []);
  assert.equal(broken('cordon a 1, stopped, cordon b 2', true), []);
  assert.equal(broken('cordon a 1', true), ['put back']);
});

test('only a rule of a broken property names a mistake', () => {
  const outcome = { end: 'fails', mistakes: ['plan/no-wait'] } as const;
  assert.is(scoreOf(['checked'], outcome).isNamed, true);
  assert.is(scoreOf(['drained first'], outcome).isNamed, false);
  assert.is(scoreOf([], outcome).hasFalseMistake, true);
  assert.is(scoreOf(['checked'], { end: 'passes', mistakes: [] }).passes, true);
});

test.run();
