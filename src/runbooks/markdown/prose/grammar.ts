/** Tells English statements from instructions by their first words and their verbs. */
import { en } from '../words/en.js';
import { says, sourceIn, sourceOf } from '../words/words.js';

/** Verbs that start an instruction, whether or not it changes the cluster. */
const IMPERATIVE = new RegExp(
  String.raw`^\W*(?:(?:then|now|first|next|finally|please|always|also|just|simply|again|and|[a-z]+ly),? )*(?:re-?)?(?:${sourceIn(en.imperative).replaceAll(String.raw`\b`, '')})(?![\w-])`,
  'i',
);
const SUBORDINATE = /^\W*(?:if|when|whenever|once|after|before|while|until|unless|since|because|as|for|on|in|to|with|from|during|at)\b/i;
const READER = /^\W*(?:you|we|i|let['’]s)\b/i;
const VERB_FOLLOWS = new RegExp(String.raw`^[ *_][^\w,.:;(—–]*${sourceOf('finite', 'thirdPerson')}`, 'i');
const RELATIVE = /\b(?:that|which|if|when|once|until|after|before|while|unless|so|because|as|where|whether)\b.*|\(.*/i;

export const isImperative = (words: string): boolean => IMPERATIVE.test(words) && !isNounPhrase(words.replace(IMPERATIVE, ''));
export const startsWithVerb = (words: string): boolean => VERB_FOLLOWS.test(words);

/** Whether the words after "drain" or "reboot" show it to be a noun, as in "Drain reports success" and "Reboot order". */
export const isNounPhrase = (following: string): boolean =>
  startsWithVerb(following) ||
  /^ +(?:stuck|blocked|failed|failures?|timeouts?|impact|order|times?|duration|window|policy|strategy)\b/i.test(following);

/** Whether a main clause has a subject other than the reader, and so says what happens rather than what to do. */
export function isStatement(words: string): boolean {
  if (isImperative(words) || SUBORDINATE.test(words) || READER.test(words)) return false;
  const main = words.replace(RELATIVE, '');
  return (
    says(main, 'finite') ||
    startsWithVerb(main.replace(/^\W*\S+/, '')) ||
    /^\W*(?:(?:the|an?|this|these|each|every|it|they|there)\b|[A-Z][\w-]* [a-z-]+[^s\W]s\b)/i.test(main)
  );
}

/** The last main clause of a passage, without the labels and subordinate clauses before it. */
export function mainClause(words: string): string {
  const rest = words.replace(/^.*(?:: | [-–—] |[—→]|, (?:so|but|then) )(?=\s*\S)/, '');
  return SUBORDINATE.test(rest) ? rest.replace(/^[^,]*,/, '') : rest;
}
