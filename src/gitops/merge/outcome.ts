import type { Finding } from '../../model/finding.js';
import type { ObjectEffect } from '../../model/merge.js';

/** One line of the summary, with the findings about it. */
export interface Outcome {
  readonly effect: ObjectEffect;
  readonly findings: readonly Finding[];
}

/** How many names or fields a sentence lists. The others are counted. */
export const LISTED = 3;
