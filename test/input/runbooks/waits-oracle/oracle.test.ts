import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { isLongRun } from '../../../long.js';
import { requiresPrograms } from '../../../requires.js';
import { pollingScript } from './generate.js';
import { judgeScripts, PROGRAMS } from './oracle.js';

const SCRIPTS = isLongRun ? 60 : 12;

requiresPrograms(test, ...PROGRAMS)('no script passes that Bash runs on to the next node too early', async () => {
  const results = await judgeScripts(Array.from({ length: SCRIPTS }, (_, seed) => pollingScript(seed)));
  const harmful = results.filter(({ kind }) => kind === 'harmful');
  const unguarded = results.filter(({ ignoresFailure }) => ignoresFailure);
  const guarded = results.filter(({ kind, ignoresFailure }) => kind === 'sound' && !ignoresFailure);
  assert.equal(
    harmful.filter(({ passes }) => passes).map(({ script }) => script),
    [],
  );
  assert.equal(
    guarded.filter(({ concerns }) => concerns.some(({ rule }) => rule === 'plan/check-ignored')).map(({ script }) => script),
    [],
  );
  for (const scripts of [harmful, unguarded, guarded]) assert.ok(scripts.length >= SCRIPTS / 6);
  assert.ok(guarded.filter(({ passes }) => passes).length > guarded.length / 2);
  assert.ok(unguarded.filter(({ passes }) => !passes).length > unguarded.length / 2);
});

test.run();
