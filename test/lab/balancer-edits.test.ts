import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isLongRun } from '../long.js';
import { requires } from '../requires.js';
import { canObserve, observe, predict } from './balancer-edits/compare.js';
import { editOf } from './balancer-edits/edits.js';

/** The sample has one edit of each effect. */
const SEEDS = isLongRun ? [1, 2, 3, 4, 5, 6, 7, 8] : [2, 3, 6];

requires(
  test,
  'haproxy, openssl, nft and network namespaces',
  canObserve(),
)('no edit that stops a real HAProxy passes diff', async () => {
  const edits = SEEDS.map(editOf);
  const effects: string[] = (await Promise.all(edits.map(observe))).map(({ effect }) => effect);
  for (const effect of ['stops', 'weakens', 'harmless']) assert.ok(effects.includes(effect), effects.join());
  for (const [index, edit] of edits.entries()) {
    if (effects[index] === 'narrows') continue;
    const { passes, reasons } = await predict(edit);
    assert.is(passes, effects[index] === 'harmless', `${edit.description}: ${reasons.join()}`);
  }
});

test.run();
