/** Measures `fix` on harmful scripts of ordinary jobs. The scripts are model-written, and must not be changed to make a test pass. */
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'uvu';
import * as assert from 'uvu/assert';
import { cure } from './cure.js';

const FOLDER = new URL('scripts/', import.meta.url);

/** The number of added or changed lines, and the length of the longest. */
const CURED: Record<string, [lines: number, width: number]> = {};

const KNOWN_FAILURES: Record<string, string> = {};

for (const name of readdirSync(FOLDER))
  test(name in KNOWN_FAILURES ? `known failure: ${name}, because ${KNOWN_FAILURES[name]}` : `fix cures ${name}`, () => {
    const { isCured, added, printed } = cure('plan.sh', readFileSync(new URL(name, FOLDER), 'utf8'));
    assert.is(isCured, !(name in KNOWN_FAILURES), printed);
    if (isCured) assert.equal([added.length, Math.max(...added.map(({ length }) => length))], CURED[name], printed);
  });

test.run();
