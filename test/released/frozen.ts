/**
 * Reads `baselines.txt`: the baseline entries that commit 3365d24 computed, for findings of every severity. See
 * docs/development/recipes.md.
 *
 * An entry has the rule, fingerprint, likeness (a hash of `similarityKey`), severity, count and impact. If an input file changes, take its
 * new values from a build of that commit.
 */
import { readFileSync } from 'node:fs';
import type { AcceptedDocument } from '../../src/generated/documents.js';

export const readProjectFile = (file: string) => readFileSync(new URL(`../../${file}`, import.meta.url), 'utf8');

function entryOf(line: string) {
  const [rule, fingerprint, likeness, severity, count, impact] = line.trim().split(' ');
  return {
    rule,
    fingerprint,
    severity,
    message: '',
    count: Number(count),
    ...(likeness !== '-' && { likeness }),
    ...(impact && { impact: JSON.parse(impact) }),
  } as AcceptedDocument;
}

export const FROZEN = readProjectFile('test/released/baselines.txt')
  .trim()
  .split(/\n(?! )/)
  .map((block) => {
    const [files, ...entries] = block.split('\n');
    return { files: files!.split(' '), entries: entries.map(entryOf) };
  });
