/** Ordinary edits keep a sound runbook green, and careless ones do not. CI takes every sixth edit. */
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { long } from '../../long.js';
import { runBuild } from '../judge.js';
import { editsIn, OWN_EDITS, upkeepLinter } from './edits.js';

const test = suite('edits of sound runbooks');
const lint = upkeepLinter(runBuild, true);
const STRIDE = 6;

for (const [kind, edits] of Object.entries(editsIn(OWN_EDITS)))
  for (const [index, edit] of edits.entries()) {
    const shouldPass = (kind === 'ordinary') === (edit.knownFailure === undefined);
    const title = `${kind}: ${edit.name} ${shouldPass ? 'passes' : 'fails'}${edit.knownFailure ? ' (a known failure)' : ''}`;
    (index % STRIDE === 0 ? test : long(test))(title, () => {
      const { status, concerns } = lint(edit);
      assert.is(status, shouldPass ? 0 : 1, concerns[0]?.message);
    });
  }

test.run();
