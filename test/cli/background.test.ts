/**
 * Background analysis for `review`: a worker thread gives the same result as the main thread, aborted requests are dropped, and without a
 * worker the analysis runs on the main thread in slices.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { judgePair, readInputs } from '../../src/check.js';
import { openBackground } from '../../src/project/workers/background.js';
import { parseInput } from '../../src/input/read/parse.js';
import { runToCompletion } from '../../src/engine/simulate/explore/work.js';
import { NO_LISTENER } from '../review/open.js';
import { root } from './premortem.js';

const beside = suite('background analysis for the review interface');

const chunk = fileURLToPath(new URL('../../dist/cli/background-worker.cjs', import.meta.url));
const files = ['plan.yaml', 'inventory.yaml'].map((name) => join('examples/master-reboot', name));
const { pairs } = readInputs(files.map((file) => parseInput({ file, text: readFileSync(join(root, file), 'utf8') })));
const judgeOptions = { changes: false, today: '2026-11-24' };
/** No rule: the thread has those of the build, and what they cost is of no interest here. */
const task = { folders: [], only: ['dns/no-lameduck'], options: { today: '2026-11-24' } };
const plain = (value: unknown) => JSON.parse(JSON.stringify(value)) as unknown;

for (const [where, path] of [
  ['on a worker thread', chunk],
  ['on the main thread, without a worker', '/nonexistent/background-worker.cjs'],
] as const) {
  beside(`${where}: a request that follows an aborted one returns the same timeline as a direct run`, async () => {
    const background = openBackground([], task, path);
    try {
      const dropped = new AbortController();
      const first = background.judge(pairs, { ...judgeOptions, changes: true }, { report: () => undefined, signal: dropped.signal });
      const second = background.judge(pairs, judgeOptions, NO_LISTENER);
      dropped.abort();
      await first.then(
        () => assert.unreachable('somebody waited'),
        (error: Error) => assert.is(error.name, 'AbortError'),
      );
      const [one] = await second;
      assert.equal(plain(one!.timeline), plain(runToCompletion(judgePair(pairs[0]!, [], judgeOptions)).timeline));
      // Steps are compared by identity: what comes from a thread is tied together again.
      assert.ok(one!.timeline.steps.every(({ step }) => one!.plan.steps.includes(step)));
    } finally {
      background.close();
    }
  });
}

beside('an error on the worker thread rejects the request', async () => {
  const background = openBackground([], { ...task, only: ['no/such-rule'] }, chunk);
  try {
    await background.judge(pairs, judgeOptions, NO_LISTENER).then(
      () => assert.unreachable('it went on'),
      (error: Error) => assert.match(error.message, /no rule/),
    );
  } finally {
    background.close();
  }
});

beside.run();
