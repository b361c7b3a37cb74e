/**
 * Prints the upstream release notes that mention a regression, and whose pull request no Defects row cites. See docs/development/recipes.md.
 *
 *   npm run -s versions:regressions -- CHANGELOG...
 */
import { readFileSync } from 'node:fs';
import { FIXES } from '../kubernetes/versions/defects.js';
import { fail } from './fail.js';

const files = process.argv.slice(2);
if (files.length === 0) fail('usage: npm run versions:regressions -- CHANGELOG...');

const cited = new Set(Object.values(FIXES).flatMap(({ sources }) => sources));

/** The notes by their pull request, which is the last one that a note links. A release repeats the notes of its pre-releases. */
const notes = new Map<string, string>();
for (const file of files) {
  let release = file;
  for (const block of readFileSync(file, 'utf8').split(/^(?=[-*] |#+ )/m)) {
    release = /^# (v\d\S+)/.exec(block)?.[1] ?? release;
    if (!/^[-*] /.test(block) || !/regress/i.test(block)) continue;
    const pullRequest = block.match(/https:\/\/github\.com\/[\w/-]+\/pull\/\d+/g)?.at(-1);
    if (pullRequest) notes.set(pullRequest, `${release}: ${block.slice(2).replaceAll(/\s+/g, ' ').trim()}`);
  }
}

const missing = [...notes].filter(([pullRequest]) => !cited.has(pullRequest));
for (const [, note] of missing) console.log(note);
console.error(`versions/ cites ${notes.size - missing.length} of ${notes.size} notes that mention a regression`);
