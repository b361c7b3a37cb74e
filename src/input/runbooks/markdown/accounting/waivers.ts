/** The simulation assumes that a person takes every step and stops at a failure. A sentence that says otherwise is a question. */
import { textOf } from '../session.js';
import { pattern, says } from '../words/words.js';
import type { Request } from './requests.js';

function waivesFailure({ sentence: { words } }: Request): boolean {
  if (says(words, 'prohibition')) return false;
  const consequence = words.slice(words.indexOf(',') + 1).replace(/^\W*(?:just|simply|then)?\W*/i, '');
  const goesOnAfterFailure = says(words, 'failure') && consequence.search(pattern('goOn')) === 0;
  return goesOnAfterFailure || says(words, 'harmlessFailure') || (says(words, 'goOn') && says(words, 'despite'));
}

const PROTECTION = /\b(?:drain|(?:un)?cordon|wait|until|rollout status|health|readyz)/i;

/** The step beside a sentence, or one that protects the cluster. */
const STEP = String.raw`(?:th(?:is|at|ese)|it|(?:the )?(?:\w+ )?(?:step|command|part|check)s?|(?:the )?(?:drain|(?:un)?cordon|wait)(?:ing)?)`;
const SKIPS_STEP = new RegExp(
  String.raw`\b(?:skip|omit|leave out) ${STEP}\b|\b${STEP} (?:(?:is|are) (?:optional|unnecessary|not (?:\w+ly )?(?:needed|necessary|required))|(?:can|may) (?:\w+ )?be (?:skipped|omitted|left out))|^\W*optional(?:ly)?\b|\(optional\)`,
  'i',
);
/** These have the form of a prohibition. */
const DISMISSES_STEP = new RegExp(String.raw`\b(?:bother (?:with |to )?|(?:no|not|n['’]t) (?:need|have) to )${STEP}\b`, 'i');

function waivesProtection({ sentence: { words }, commands }: Request): boolean {
  const waives = DISMISSES_STEP.test(words) || (SKIPS_STEP.test(words) && !says(words, 'prohibition'));
  return waives && PROTECTION.test(`${words} ${textOf(commands)}`);
}

/** What a sentence permits. */
export function waiverIn(request: Request): 'continue' | 'skip' | undefined {
  if (waivesFailure(request)) return 'continue';
  return waivesProtection(request) ? 'skip' : undefined;
}
