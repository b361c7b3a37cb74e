/** Tells instructions from announcements, descriptions and prohibitions. */
import type { Outline } from './outline.js';
import { type Clause } from './prose/clauses.js';
import { paceOf } from './prose/quantities.js';
import { namedTarget } from './prose/targets.js';
import { DISRUPTION, namesSoftware, PROHIBITION } from './prose/vocabulary.js';
import { COMMAND, type Sentence } from './sentences.js';
import { says, words as pattern } from './words/words.js';

export interface Surroundings {
  readonly kind: 'title' | 'heading' | 'item' | 'paragraph' | 'overview';
  /** It belongs to notes, or to the introduction or prerequisites above the first disruptive command. */
  readonly isRemark?: boolean;
  /** The document runs a command that stands for several steps, such as a playbook. */
  readonly delegates?: boolean;
  /** The commands or nested steps that the sentence introduces. */
  readonly details: string;
  /** The offset at which the details end. */
  readonly end?: number | undefined;
  /** All commands of the document. */
  readonly code: string;
}

export const isHeading = ({ kind }: Surroundings): boolean => kind === 'title' || kind === 'heading';

/** Whether the clause only announces what its details do. */
export function isAnnouncement({ session }: Outline, { text, verb, target, documents }: Clause, details: string): boolean {
  if (!verb) return false;
  const hasCommand = verb.command.test(details.toLowerCase()) || details.includes('premortem:');
  if (!hasCommand && (verb.action === 'check' || !verb.words.test(details))) return false;
  // The restart of a service does not stand for that of its machine. Without any object, the commands say what is restarted.
  const rebootsMachine = /reboot|shutdown|init 6|power|premortem:/i.test(details) || (says(details, 'restart') && !namesSoftware(details));
  if (documents?.[0]?.['action'] === 'reboot' && !rebootsMachine && (target || !/restart(?: it| them)?\W*$/i.test(text))) return false;
  const named = target?.kind === 'named' && namedTarget(details, session.inventory);
  return !named || target.nodes.some((node) => named.nodes.includes(node));
}

/** An instruction for several nodes at once may go beyond the commands. */
const isSweeping = ({ target, text }: Clause): boolean => target?.kind === 'all' || paceOf(text, 2) === 2;

/** Whether a clause only summarizes what the commands of the document do. */
export function isPreview(outline: Outline, clause: Clause, { words, commands }: Sentence, around: Surroundings): boolean {
  const { target, verb } = clause;
  const isAboutDocument = says(words, 'aboutDocument');
  if ((target?.kind === 'named' && !isAboutDocument) || around.details || !verb) return false;
  const isRemark = around.isRemark && (!(isSweeping(clause) || target?.kind === 'each') || isAboutDocument) && DISRUPTION.test(words);
  if (!isRemark && around.kind !== 'overview') return false;
  return around.delegates === true || (commands.length === 0 && isAnnouncement(outline, clause, around.code));
}

/** Leaves out the forbidden part of a sentence, so that "do not drain, just reboot" keeps its reboot. */
export function permittedPart(sentence: Sentence): Sentence {
  const { words, commands } = sentence;
  const start = words.search(PROHIBITION);
  if (start < 0) return sentence;
  const condition = /^\W*(?:do not|don['’]t|never) (?:proceed|continue|move on)\b.*?\b(?:until|unless|before)\b/i;
  if (condition.test(words)) return { ...sentence, words: words.replace(condition, 'Wait until') };
  const resumes = /^if\b/i.test(words) ? /,/ : pattern('instead');
  const resumption = resumes.exec(words.slice(start));
  const before = words.slice(0, start);
  const after = resumption ? words.slice(start + resumption.index + resumption[0].length) : '';
  const count = (text: string): number => text.split(COMMAND).length - 1;
  const kept = /^\W*$/.test(before) && /^(?:must|should)/i.test(words.slice(start)) ? 0 : count(before);
  const remaining = [...commands.slice(0, kept), ...commands.slice(commands.length - count(after))];
  return { ...sentence, words: `${before}; ${after}`, commands: remaining };
}
