/** Finds the clauses of a sentence that tell the reader to change the cluster, whether or not their verb is known. */
import type { Inventory } from '../../../../model/inventory.js';
import { COMMAND } from '../sentences.js';
import { pattern, says, sourceOf } from '../words/words.js';
import { concernsCluster, namesSystem } from './objects.js';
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
/** As in "Stop at the first error" and "Give the pods a minute". */
const SAYS_WHEN = startsWith(
  String.raw`(?:\w+ (?:at|if|when|unless|here)\b|stop\W*$|(?:allow|give|let) .*\b(?:time|settle|${sourceOf('hours', 'minutes', 'seconds')}))`,
);
/** As in "All nodes must be Ready" and "They have the same hardware". */
const STATE = /\b(?:(?:must|should|to)(?: \w+)? (?:be|have|run|show|report|stay|remain)|have|(?:you|we) need|ready|healthy)\b/i;
const FURTHER_OBJECT = startsWith(String.raw`(?:${sourceOf('determiner')} (?:\S+ )?)?\S+$`);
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

/** As in "Every node needs new rules" and "Swap must be turned off". A state is a precondition, and no work. */
function isObligation(clause: string, inventory: Inventory, earlier: string): boolean {
  const [subject = '', duty] = clause.split(pattern('obligation'));
  if (duty === undefined || says(clause, 'not')) return false;
  if (PASSIVE.test(clause) || clause.includes(COMMAND)) return concernsCluster(clause, inventory, earlier, subject);
  const infinitive = duty.replace(/^(?: to)? /, '');
  if (/ to /.test(clause) && hasVerbAndObject(infinitive, inventory) && isOrder(infinitive, inventory, { earlier })) return true;
  return selectedNodes(clause, inventory) !== undefined && !STATE.test(clause) && !says(clause, 'running', 'observe');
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

interface Position {
  /** The words of the sentence before the clause. */
  readonly earlier: string;
  /** The text is a title or a cell, where "Upgrade planning" is a noun. */
  readonly needsObject?: boolean;
  /** The clause is all of its sentence. */
  readonly isWhole?: boolean;
}

function hasFormOfOrder(clause: string, inventory: Inventory, { needsObject, isWhole }: Position): boolean {
  if (/^(?:have|get) /i.test(clause)) return says(clause, 'changing') && namesSystem(clause, inventory) && !clause.includes(' to ');
  if (ONLY_LOOKS.test(clause) || NEUTRAL.test(clause)) return false;
  if (hasVerbAndObject(clause, inventory) || placesWork(clause, inventory)) return true;
  if (needsObject) return startsWithVerb(clause) && selectedNodes(clause, inventory) !== undefined;
  return startsWithVerb(clause) || (isWhole === true && lacksSubject(clause));
}

function isOrder(clause: string, inventory: Inventory, position: Position): boolean {
  if (SAYS_WHEN.test(clause) || says(clause, 'ownSteps') || statesOnlyPace(clause)) return false;
  if (!ONLY_LOOKS.test(clause) && !NEUTRAL.test(clause) && isObligation(clause, inventory, position.earlier)) return true;
  return hasFormOfOrder(clause, inventory, position) && concernsCluster(clause, inventory, position.earlier);
}

/** The clause if it is an order, or else one within it, as in "Ask Bob to wipe the disk" and "Log in to delete the volumes". */
function orderIn(clause: string, inventory: Inventory, position: Position): string | undefined {
  if (isOrder(clause, inventory, position)) return clause;
  const mayHavePurpose = says(clause, 'delegating') || NEUTRAL.test(clause) || hasFormOfOrder(clause, inventory, position);
  const purposes = mayHavePurpose && !SAYS_WHEN.test(clause) && !says(clause, 'ownSteps') ? clause.split(' to ').slice(1) : [];
  return purposes.find((purpose) => isOrder(purpose, inventory, { earlier: '', needsObject: position.needsObject === true }));
}

/** Whether a clause only looks, does paperwork or describes a state, and so says nothing about the nodes of any work. */
function isAside(clause: string, inventory: Inventory): boolean {
  if (ONLY_LOOKS.test(clause) || SAYS_WHEN.test(clause) || says(clause, 'past') || /^if (?:not|so)$/i.test(clause)) return true;
  if (hasFormOfOrder(clause, inventory, { earlier: '' }) && !STATE.test(clause)) return says(clause, 'paperwork');
  const main = STATE.test(clause) ? clause.replace(/ before (?:you |we )?\w+(?: (?:this|these|it))?$/i, '') : clause;
  const isAboutWork = says(main, 'changing', 'following', 'step') || /^(?:this|these|it)\b|\bcommands?\b|\bdone\b/i.test(main);
  return (isStatement(clause) || STATE.test(clause)) && !isAboutWork;
}

/** Whether a sentence leaves the nodes of the commands below it alone: it is a precondition, or an aside above commands that name theirs. */
export function selectsNoNodes(words: string, commands: string, inventory: Inventory): boolean {
  const { orders, permitted } = ordersIn(words, inventory, false);
  const clauses = permitted.filter((clause) => !isFiller(namedTarget(clause, inventory)?.rest ?? clause) || clause === permitted[0]);
  if (orders.length > 0 || words.includes(COMMAND) || !clauses.every((clause) => isAside(clause, inventory))) return false;
  return STATE.test(words) || namedTarget(commands, inventory) !== undefined;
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
  /** That of the order before, if its object was paperwork. */
  let verb: string | undefined;
  for (let index = 0; index < parts.length; index += 2) {
    const written = parts[index]!.replace(OPENING, '');
    const clause = written.replace(TO_READER, '').replace(OPENING, '');
    if (governing !== undefined && !continues(governing, parts[index - 1]!, parts.slice(index).join(''))) governing = undefined;
    const isForbidden = PROHIBITION.test(governing ?? '') || clause.search(PROHIBITION) === 0;
    if (!isForbidden && clause !== '') permitted.push(clause.split(PROHIBITION, 1)[0]!);
    if (governing !== undefined) continue;
    const own = isForbidden ? '' : clause.split(PROHIBITION, 1)[0]!;
    const position = { earlier: parts.slice(0, index).join(''), needsObject, isWhole: parts.length === 1 };
    // A further object, as in "Update the ticket and the firmware".
    const isObject = verb !== undefined && /and|,/.test(parts[index - 1]!) && FURTHER_OBJECT.test(own) && !startsWithVerb(own);
    const order = orderIn(isObject ? `${verb} ${own}` : own, inventory, position);
    if (order !== undefined) orders.push(order);
    const isCommanded = order !== undefined || hasFormOfOrder(own, inventory, position);
    if (!isObject) verb = isCommanded && order === undefined ? own.split(' ', 1)[0] : undefined;
    const isSubordinate = written.search(pattern('preposition')) === 0;
    if (PROHIBITION.test(clause) || (!isCommanded && !isSubordinate && isStatement(clause))) governing = clause;
  }
  return { orders, permitted };
}
