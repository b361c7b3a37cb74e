/** Tells English statements from instructions by their first words and their verbs. */

/** Verbs that start an instruction, whether or not it changes the cluster. */
const IMPERATIVE = new RegExp(
  String.raw`^\W*(?:(?:then|now|first|next|finally|please|always|also|just|simply|again|and|[a-z]+ly),? )*(?:re-?)?(?:${`run execute issue
    type enter use apply install download update upgrade patch set edit change bump copy create add remove delete check verify confirm
    ensure make validate review read watch wait monitor open go log ssh connect switch move take put bring give let do perform trigger
    start stop drain cordon uncordon evict evacuate boot shut power turn save back snapshot scale mark pull push merge commit sync fix
    follow find get list look note pick choose select test try call launch invoke finish complete continue proceed pause resume disable
    enable place prepare notify ask roll force empty kill reset store`.replaceAll(/\s+/g, '|')})(?![\w-])`,
  'i',
);
const SUBORDINATE = /^\W*(?:if|when|whenever|once|after|before|while|until|unless|since|because|as|for|on|in|to|with|from|during|at)\b/i;
const READER = /^\W*(?:you|we|i|let['’]s)\b/i;
const FINITE = String.raw`is|are|was|were|has|had|does|did|will|would|can|cannot|could|may|might|(?:does|did|is|are|was|wo|ca)n['’]t`;
const THIRD_PERSON = `uses runs takes waits fails reports needs requires means makes keeps leaves stays remains blocks hangs evicts marks
  moves drains cordons reboots restarts stops starts applies performs handles honours honors respects returns shows prints works causes
  triggers defaults happens completes finishes succeeds ignores skips deletes removes creates replaces only also never`;
const VERB_FOLLOWS = new RegExp(String.raw`^\W*(?:${FINITE}|${THIRD_PERSON.replaceAll(/\s+/g, '|')})\b`, 'i');
const HAS_FINITE = new RegExp(String.raw`\b(?:${FINITE})\b`, 'i');
const RELATIVE = /\b(?:that|which|if|when|once|until|after|before|while|unless|so|because|as|where|whether)\b.*|\(.*/i;

export const isImperative = (words: string): boolean => IMPERATIVE.test(words) && !isNounPhrase(words.replace(IMPERATIVE, ''));

/** Whether the words after "drain" or "reboot" show it to be a noun, as in "Drain reports success" and "Reboot order". */
export const isNounPhrase = (following: string): boolean =>
  (startsWithVerb(following) && !/^\W*(?:only|also|never)\b/i.test(following)) ||
  /^ +(?:stuck|blocked|failed|failures?|timeouts?|timed|impact|order|times?|duration|window|policy|behaviou?r|strategy|history|gate|driver|daemon|manager)\b/i.test(
    following,
  );

export const startsWithVerb = (words: string): boolean => /^[ *_]/.test(words) && VERB_FOLLOWS.test(words.split(/[,.:;(—–]/, 1)[0]!);

/** Whether a main clause has a subject other than the reader, and so says what happens rather than what to do. */
export function isStatement(words: string): boolean {
  if (isImperative(words) || SUBORDINATE.test(words) || READER.test(words)) return false;
  const main = words.replace(RELATIVE, '');
  return (
    HAS_FINITE.test(main) ||
    startsWithVerb(main.replace(/^\W*\S+/, '')) ||
    /^\W*(?:(?:the|an?|this|these|each|every|it|they|there)\b|[A-Z][\w-]* [a-z-]+[^s\W]s\b)/i.test(main)
  );
}

/** The last main clause of a passage, without the labels and subordinate clauses before it. */
export function mainClause(words: string): string {
  const rest = words.replace(/^.*(?:: | [-–—] |[—→]|, (?:so|but|then) )(?=\s*\S)/, '');
  return SUBORDINATE.test(rest) ? rest.replace(/^[^,]*,/, '') : rest;
}
