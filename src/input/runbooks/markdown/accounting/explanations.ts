/** Where a runbook has commands, they are the plan. This decides whether other text adds anything to them. */
import { regexWith } from '../../../../model/regex.js';
import type { Kind } from '../disruptions.js';
import { CONSEQUENCE } from '../outline.js';
import { namedTarget, paceOf, targetOf, withoutPace } from '../prose/targets.js';
import { isFiller, isImperative, isStatement, PROHIBITION, VERBS } from '../prose/vocabulary.js';
import { COMMAND, sentenceOf } from '../sentences.js';
import { type Excerpt, MAX_PHRASE, type Session } from '../session.js';
import { en } from '../words/en.js';
import { says, sourceIn } from '../words/words.js';
import { FAILURE, type Label, type Reason } from './labels.js';
import type { Scanned } from './scan.js';
import { isRun, isSimulated, type Simulated } from './simulated.js';

/** Text with a command or a disruptive word that no step or problem has claimed. */
export interface Mention extends Scanned {
  readonly label: Label;
  /** The same text also gave steps. */
  readonly isStep: boolean;
}

/** A verb with its object, anywhere in an English sentence. */
export const ORDER = regexWith(
  'i',
)`${[en.reboot, en.restart, en.shutdown, en.drain].map((verbs) => new RegExp(sourceIn(verbs)))} (?:the|it|all|[a-z-]+\d+)\b`;

/** The words of such text order nothing. */
export const COMMENTARY: ReadonlySet<Reason> = new Set(['sample output', 'prohibition', 'background']);

const stopsHost = (kind: Kind): boolean => kind === 'reboot' || kind === 'shutdown';

/** Whether a command says what it acts on. One that does not cannot be run as it is written. */
export function hasOperand({ inventory }: Session, { text }: Excerpt): boolean {
  const words = text.split(/[\s/=]/);
  const namesWorkload = inventory.workloads.some(({ name }) => words.includes(name));
  return namesWorkload || namedTarget(text, inventory) !== undefined || /^\.{0,2}\/|--all\b| -[Alf]\b|--selector\b/.test(text);
}

/** Whether the command of a prohibition is its object, as in "Never run `reboot`". */
function forbidsCommand(words: string): boolean {
  const [before = ''] = words.slice(words.search(PROHIBITION)).replace(PROHIBITION, '').split(COMMAND, 1);
  return isFiller(before.replace(/^\W*\w+/, ''));
}

function hasFurtherCommand(session: Session, simulated: Simulated, { label, commands }: Mention, words: string): boolean {
  if (label.reason === 'prohibition' && !label.isExcluded && forbidsCommand(words)) return false;
  const mayBeTyped = label.isCode === true && label.reason !== 'sample output' && label.reason !== 'summary';
  return commands.some((command) => mayBeTyped || (hasOperand(session, command) && !isRun(simulated, command)));
}

/** Whether the commands that a text introduces cause a disruption, even if they cannot be simulated. */
function isIntroduced({ inventory }: Session, { label: { details = '' }, text }: Mention, kind: Kind): boolean {
  const named = namedTarget(text, inventory)?.nodes ?? [];
  const commanded = namedTarget(details, inventory)?.nodes ?? named;
  const verb = VERBS.find(({ action }) => action === kind)!;
  return verb.command.test(details.toLowerCase()) && named.every((node) => commanded.includes(node));
}

/** Whether a text has a command with an operand that no step runs, or a disruption that nothing carries out on its nodes. */
export function addsToCommands(session: Session, simulated: Simulated, mention: Mention): boolean {
  const { label, text, at, kinds } = mention;
  if (label.reason === FAILURE || label.isInterpreted) return false;
  const { words } = sentenceOf({ text, at });
  if (hasFurtherCommand(session, simulated, mention, words)) return true;
  if (COMMENTARY.has(label.reason)) return false;
  if (label.kinds !== undefined || label.reason === 'not understood' || text.length === MAX_PHRASE) return true;
  if (says(words, 'past') && !isImperative(words) && !ORDER.test(words)) return false;
  const isDescription = isStatement(words);
  if (paceOf(text, 2) === 2 && !isDescription && !CONSEQUENCE.test(words)) return true;
  const isDone = (kind: Kind): boolean => isSimulated(session, simulated, [kind], text, label);
  // A description may call a shutdown and a start a reboot, or name the shutdown that is part of one.
  const isParaphrased = (kind: Kind): boolean => stopsHost(kind) && !ORDER.test(words) && (isDone('reboot') || isDone('shutdown'));
  const open = kinds.filter((kind) => !isDone(kind) && !isParaphrased(kind) && !isIntroduced(session, mention, kind));
  const target = targetOf(withoutPace(text), session.inventory);
  const selectsNodes = target !== undefined && ['named', 'each', 'all'].includes(target.kind);
  const isFurtherOrder = target?.kind === 'named' && label.reason === 'description' && !mention.isStep && ORDER.test(words);
  if (!isDescription && isFurtherOrder) return true;
  // Many things restart by themselves, so only an order to restart counts.
  const mayOrderRestart = isImperative(words) || ORDER.test(words) || !/\brestart/i.test(words) || /^\W*restart/i.test(words);
  const ordered = open.filter((kind) => kind !== 'restart' || mayOrderRestart);
  if (!isDescription) return ordered.length > 0 && (selectsNodes || label.reason !== 'summary');
  return !says(words, 'not') && open.some((kind) => selectsNodes || stopsHost(kind));
}
