import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { requiresPrograms } from '../../../requires.js';
import { pollingScript } from './generate.js';
import { judgeScripts, PROGRAMS } from './oracle.js';

requiresPrograms(test, ...PROGRAMS)('no script passes that Bash runs on to the next node too early', async () => {
  const results = await judgeScripts(Array.from({ length: 60 }, (_, seed) => pollingScript(seed)));
  const harmful = results.filter(({ kind }) => kind === 'harmful');
  const sound = results.filter(({ kind }) => kind === 'sound');
  assert.equal(
    harmful.filter(({ passes }) => passes).map(({ script }) => script),
    [],
  );
  assert.ok(harmful.length >= 10);
  assert.ok(sound.filter(({ passes }) => passes).length > sound.length / 2);
});

test.run();
