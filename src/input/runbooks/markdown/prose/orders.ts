/** Finds the clauses of a sentence that tell the reader to change something, whether or not their verb is known. */
import type { Inventory } from '../../../../model/inventory.js';
import { COMMAND } from '../sentences.js';
import { pattern, says, sourceOf } from '../words/words.js';
import { namedTarget, paceOf, type Target, targetOf, withoutPace } from './targets.js';
import { isFiller, isImperative, isStatement, PROHIBITION, VERBS } from './vocabulary.js';

const LINK = /([,;:，；：]\s*(?:(?:and|but|so|then|or)\s)*|\s[-–—]\s|—|\s(?:and then|and|then|but)\s)/i;
const OPENING =
  /^[^\p{L}⌘]*(?:(?:then|now|first|next|last|afterwards?|please|always|also|just|again|instead|(?!(?:re)?apply)[a-z]+ly|(?:do not|don['’]t) forget to|(?:remember|be sure|make sure) to),? )*/iu;
const TO_READER = /^(?:you|we)(?:['’]ll)?(?: (?:will|also|now|then|still|can|may|must|should|need to|have to|want to))+ |^let['’]s /i;
const startsWith = (source: string): RegExp => new RegExp(`^${source}`, 'i');
const ONLY_LOOKS = startsWith(sourceOf('check', 'wait', 'notify', 'observe'));
const NEUTRAL = startsWith(sourceOf('neutral'));
const NO_VERB = startsWith(String.raw`(?:${sourceOf('determiner', 'preposition')}|\w+(?:[^s]s|ed|ing)\b)`);
const VERB_AND_OBJECT = startsWith(String.raw`[a-z-]+ (?:(?:off|on|out|up|down|back) )?(?:${sourceOf('determiner')}|[/~])`);
/** As in "Stop at the first error" and "Allow 30 minutes". */
const SAYS_WHEN = startsWith(String.raw`\w+ (?:(?:at|if|when|unless|here)\b|\d+ ${sourceOf('hours', 'minutes', 'seconds')})`);
const PASSIVE = /\b(?:be|been|get) (?:\w+ly )?(?:\w+ed|set|reset|run|put|done|taken|shut|made|written|rebuilt|off)\b/i;

/** Undefined for a phrase that means no particular nodes, such as "the node". */
export function selectedNodes(phrase: string, inventory: Inventory): Target | undefined {
  const target = targetOf(withoutPace(phrase), inventory);
  return target?.kind === 'any' ? undefined : target;
}

export const startsWithVerb = (clause: string): boolean =>
  isImperative(clause) || (VERBS.some(({ words }) => clause.search(words) === 0) && !isStatement(clause));

/** A word before an article, a path or a node is a verb, unless it has the form of another part of speech. */
function hasVerbAndObject(clause: string, inventory: Inventory): boolean {
  const next = clause.split(' ', 2)[1] ?? '';
  const hasObject = VERB_AND_OBJECT.test(clause) || namedTarget(next, inventory) !== undefined;
  return hasObject && !NO_VERB.test(clause) && (isImperative(clause) || !isStatement(clause));
}

/** As in "Every node needs new rules" and "Swap must be turned off". A state of health is waited for, and is no work. */
function isObligation(clause: string, inventory: Inventory): boolean {
  if (!says(clause, 'obligation') || says(clause, 'not')) return false;
  if (PASSIVE.test(clause) || clause.includes(COMMAND)) return true;
  const infinitive = new RegExp(`${sourceOf('obligation')}(?: to)? (.*)`, 'i').exec(clause)?.[1] ?? '';
  if (/ to /.test(clause) && hasVerbAndObject(infinitive, inventory) && !ONLY_LOOKS.test(infinitive)) return true;
  return selectedNodes(clause, inventory) !== undefined && !says(clause, 'healthy', 'running', 'observe');
}

/** A phrase without a subject that says where something is done, as in "Flush iptables on all workers". */
function placesWork(clause: string, inventory: Inventory): boolean {
  const rest = selectedNodes(clause, inventory)?.rest;
  return rest !== undefined && says(clause, 'place') && !isStatement(clause) && !NO_VERB.test(clause) && !isFiller(rest);
}

/** A whole sentence without a subject or a finite verb, as in "Purge old kernels.", is an order too. */
const lacksSubject = (clause: string): boolean =>
  /^[a-z]+ [^:]*\.$/i.test(clause) && !NO_VERB.test(clause) && !isStatement(clause) && !/\w(?:[^s]s|ed) |^(?:no|done) /i.test(clause);

/** As in "Do two at a time". */
const statesOnlyPace = (clause: string): boolean =>
  paceOf(clause, 2) !== undefined && isFiller(withoutPace(clause).replace(/^(?:do|take|handle|process)\b/i, ''));

/** `needsObject`: the text is a title or a cell, where "Upgrade planning" is a noun. `isWhole`: the clause is all of its sentence. */
function isOrder(clause: string, inventory: Inventory, needsObject: boolean, isWhole: boolean): boolean {
  if (ONLY_LOOKS.test(clause) || SAYS_WHEN.test(clause) || says(clause, 'paperwork', 'ownSteps')) return false;
  if (statesOnlyPace(clause)) return false;
  if (NEUTRAL.test(clause))
    return clause
      .split(' to ')
      .slice(1)
      .some((purpose) => startsWithVerb(purpose) && isOrder(purpose, inventory, needsObject, false));
  if (hasVerbAndObject(clause, inventory) || isObligation(clause, inventory) || placesWork(clause, inventory)) return true;
  if (needsObject) return startsWithVerb(clause) && selectedNodes(clause, inventory) !== undefined;
  return startsWithVerb(clause) || (isWhole && lacksSubject(clause));
}

/** Whether the verbs after a link belong to the clause before it, as in "Never drain, cordon or reboot it" and "It will stop and start". */
function continues(previous: string, link: string, rest: string): boolean {
  if (/^\s*and\s*$|\bor\b/i.test(link)) return true;
  if (/\b(?:will|would|can|may)$/i.test(previous)) return true;
  if (!link.startsWith(',')) return false;
  if (!PROHIBITION.test(previous)) return /\b(?:will|would|can|may|to)\b/i.test(previous);
  const forbidden = previous.slice(previous.search(PROHIBITION)).replace(PROHIBITION, '');
  return !/but|then|so/.test(link) && (!forbidden.trim().includes(' ') || /^[^;:]*\bn?or\b/i.test(rest));
}

export interface SentenceClauses {
  /** Those that order a change. */
  readonly orders: readonly string[];
  /** Those that forbid nothing. */
  readonly permitted: readonly string[];
}

export function ordersIn(words: string, inventory: Inventory, needsObject: boolean): SentenceClauses {
  const parts = words.replaceAll(/\((?![^()]*\b(?:also|and|then)\b)[^()]*\)/g, '').split(LINK);
  const orders: string[] = [];
  const permitted: string[] = [];
  /** The open clause whose verbs are not for the reader to carry out. */
  let governing: string | undefined;
  for (let index = 0; index < parts.length; index += 2) {
    const written = parts[index]!.replace(OPENING, '');
    const clause = written.replace(TO_READER, '').replace(OPENING, '');
    if (governing !== undefined && !continues(governing, parts[index - 1]!, parts.slice(index).join(''))) governing = undefined;
    const isForbidden = PROHIBITION.test(governing ?? '') || clause.search(PROHIBITION) === 0;
    if (!isForbidden && clause !== '') permitted.push(clause.split(PROHIBITION, 1)[0]!);
    if (governing !== undefined) continue;
    const own = isForbidden ? '' : clause.split(PROHIBITION, 1)[0]!;
    const isCommanded = isOrder(own, inventory, needsObject, parts.length === 1);
    if (isCommanded) orders.push(own);
    const isSubordinate = written.search(pattern('preposition')) === 0;
    if (PROHIBITION.test(clause) || (!isCommanded && !isSubordinate && isStatement(clause))) governing = clause;
  }
  return { orders, permitted };
}
