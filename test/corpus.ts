/** The corpus holds other people's files, so it is not part of the project. `PREMORTEM_CORPUS` names its folder. */
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import type { Test } from 'uvu';
import { declaring } from './runner/declare.js';

const given = process.env.PREMORTEM_CORPUS ?? '';
export const hasCorpus = given !== '';
export const corpusFolder = resolve(given);
if (hasCorpus && !existsSync(corpusFolder)) throw new Error(`PREMORTEM_CORPUS: ${corpusFolder} does not exist`);
export const corpusUrl = pathToFileURL(`${corpusFolder}/`);

/** Registers tests that read the corpus. `npm run test:corpus` runs them, and counts them as skipped without it. */
export const corpusTests = <T>(test: Test<T>) =>
  declaring(test, { groups: ['corpus'], missing: hasCorpus ? undefined : 'the corpus (PREMORTEM_CORPUS)' });
