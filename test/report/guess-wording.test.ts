import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { describeGuess, guessQuestion } from '../../src/model/guess-wording.js';

const test = suite('report: the wording of guesses');
const reason = 'instruction in words';

test('a guess is asked as a question about what the step does', () => {
  const ask = (action: string, nodes?: string, pace?: string): string =>
    guessQuestion({ action, reason, ...(nodes && { nodes }), ...(pace && { pace }) });
  assert.is(ask('drain, reboot', 'cp-1, cp-2', 'one at a time'), 'Does this step drain and reboot cp-1, cp-2, one at a time?');
  assert.is(ask('evict coredns', 'cp-1'), 'Does this step evict coredns on cp-1?');
  assert.is(ask('mv', 'cp-1'), 'Does this step run `mv` on cp-1?');
  assert.is(ask('shutdown'), 'Does this step shut down a node?');
  assert.is(ask('drain, backup, reboot and 2 more', 'cp-1'), 'Does this step drain, take a backup, reboot and do 2 more things on cp-1?');
});

test('text that was left out says why, and a yes agrees with that', () => {
  const guess = { action: 'work', reason: 'order without a step', setAside: true };
  const sentence = 'text may change something, but it is not simulated because no command carries it out';
  assert.is(describeGuess(guess), `the ${sentence}`);
  assert.is(guessQuestion(guess), `This ${sentence}. Is it right to leave it out?`);
});

test.run();
