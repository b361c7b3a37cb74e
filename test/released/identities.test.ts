/** The table of released identities has no unused row and is never edited. If this fails, read docs/development/recipes.md. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { suite } from 'uvu';
import * as assert from 'uvu/assert';
import { FIXES } from '../../src/kubernetes/versions/defects.js';
import { fnv1a } from '../../src/model/fnv1a.js';
import { DEFECT_IDENTITIES, OTHER_RELEASED_DEFECTS, RELEASED_IDENTITIES } from '../../src/model/released-identities.js';
import { identified } from '../../src/model/wording.js';
import { problem } from '../../src/input/read/explain/problem.js';
import { fingerprints } from '../../src/engine/judge/findings/fingerprint.js';
import { root } from '../cli/premortem.js';
import { readProjectFile } from './frozen.js';

const test = suite('released identities');

test('every row of the identity table has the text that was released', () => {
  const frozen = readProjectFile('test/released/identities.txt').trimEnd().split(/\r?\n/);
  const rows = [...Object.entries(RELEASED_IDENTITIES), ...Object.entries(DEFECT_IDENTITIES)];
  assert.equal(rows.map(([key, pattern]) => `${key} ${fnv1a(pattern)}`).sort(), frozen);
});

test('every row of the identity table is used', () => {
  const callers = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.tsx?$/.test(file))
    .map((file) => readProjectFile(`src/${file}`))
    .filter((text) => text.includes('identified('))
    .join('\n');
  assert.equal(
    Object.keys(RELEASED_IDENTITIES).filter((key) => !callers.includes(`'${key}'`)),
    // A command without a mode is simulated in both modes, so this finding no longer occurs.
    ['command-without-mode'],
  );
  assert.equal(
    [...Object.keys(DEFECT_IDENTITIES), ...OTHER_RELEASED_DEFECTS].filter((id) => !Object.hasOwn(FIXES, id)),
    [],
  );
});

test('values fill an identity pattern in order, and are never interpreted as a pattern', () => {
  assert.is(identified('m', 'unusable-file', '<why>.yaml', '$& #').identity, '<why>.yaml is of no $& #');
  assert.is(identified('m', 'broken-dependency', 'Service shop/db', undefined, 0).identity, 'Service shop/db  0');
});

test('a count chooses the singular or the plural form', () => {
  assert.is(identified('m', 'unrecognized-lines', 1, 'ss').identity, 'a line is not understood in ss');
  assert.is(identified('m', 'unrecognized-lines', 11, 'ss').identity, '11 lines are not understood in ss');
});

test('a new finding needs no row in the identity table, and its fingerprint depends only on its key and values', () => {
  const fingerprint = (message, key, name) =>
    fingerprints([problem('input/ignored', { file: 'a', pointer: '' }, identified(message, key, name), 'here')])[0];
  const original = fingerprint('lb-1 has no resolver', 'haproxy/resolver', 'lb-1');
  assert.is(fingerprint('reworded', 'haproxy/resolver', 'lb-1'), original);
  assert.is.not(fingerprint('lb-1 has no resolver', 'haproxy/peers', 'lb-1'), original);
  assert.is.not(fingerprint('lb-1 has no resolver', 'haproxy/resolver', 'lb-2'), original);
});

test.run();
