/** Tells instructions from announcements, descriptions and prohibitions. */
import { isOnlyName } from '../commands/steps.js';
import { changesCluster, type Clause } from './prose/clauses.js';
import { namedTarget } from './prose/targets.js';
import { isFiller, isImperative, isStatement, namesSoftware, PROHIBITION } from './prose/vocabulary.js';
import { COMMAND, type Sentence } from './sentences.js';
import type { Session } from './session.js';
import { pattern, says } from './words/words.js';

/** Whether the clause only announces what some commands or nested steps do. A heading does, if a command below it has its verb. */
export function isAnnouncement(
  { inventory }: Session,
  { text, verb, target, documents }: Clause,
  details: string,
  isHeading = false,
): boolean {
  if (!verb) return false;
  const hasCommand = verb.command.test(details.toLowerCase()) || details.includes('premortem:');
  if (isHeading && hasCommand) return true;
  if (!hasCommand && (verb.action === 'check' || !verb.words.test(details))) return false;
  // The restart of a service does not stand for that of its machine. Without any object, the commands say what is restarted.
  const rebootsMachine = /reboot|shutdown|init 6|power|premortem:/i.test(details) || (says(details, 'restart') && !namesSoftware(details));
  if (documents?.[0]?.['action'] === 'reboot' && !rebootsMachine && (target || !/restart(?: it| them)?\W*$/i.test(text))) return false;
  const named = target?.kind === 'named' && namedTarget(details, inventory);
  return !named || target.nodes.some((node) => named.nodes.includes(node));
}

/** Whether a remark talks about a command that cannot run as it is written, as in "We have an agent now: `qm shutdown` talks to it". */
export function mentionsCommandName({ words, commands }: Sentence, clauses: readonly Clause[]): boolean {
  const [before = '', after = ''] = words.split(COMMAND);
  const isOrdered = clauses.some(changesCluster) || says(before, 'each') || isImperative(before);
  return commands.length === 1 && !isOrdered && /^ \p{L}/u.test(after) && !isFiller(after) && isOnlyName(commands[0]!.text);
}

/** Whether a sentence tells the reader to run its inline commands. A statement, an example or a remark in parentheses only mentions them. */
export function isTyped({ words }: Sentence): boolean {
  const [before = '', after = ''] = words.split(COMMAND);
  if (/\([^)]*$/.test(before) && !says(before, 'run') && !isImperative(before)) return false;
  if (/[:：]\s*$/.test(before)) return !/\([^)]*$|^\W*(?:note|warning|caution|tip|example|e\.g\.)/i.test(before);
  if (isFiller(before) && (isFiller(after) || /^\s*(?:[:：#—–]|- |\p{sc=Han})/u.test(after))) return true;
  return says(before, 'run') || !(isStatement(words) || says(before, 'example'));
}

/** Whether a sentence applies only after a failure, and stands among the steps of the plan. */
export const isFailureSentence = ({ isRecovery }: Session, { words }: Sentence): boolean => !isRecovery && says(words, 'failure');

/** Whether a list item explains an option or a term, as in "`--timeout`: stop the drain after ten minutes". */
export const isDefinition = ({ text, commands }: Sentence): boolean =>
  commands.length === 0 && /^\W{0,3}`[^`]+`[*_]*\s*(?:[:：—–]|- )/.test(text);

/** Leaves out the forbidden part of a sentence, so that "do not drain, just reboot" keeps its reboot. */
export function permittedPart(sentence: Sentence): Sentence {
  const { words, commands } = sentence;
  const start = words.search(PROHIBITION);
  if (start < 0) return sentence;
  const condition = /^\W*(?:do not|don['’]t|never) (?:proceed|continue|move on)\b.*?\b(?:until|unless|before)\b/i;
  if (condition.test(words)) return { ...sentence, words: words.replace(condition, 'Wait until') };
  const resumption = (/^if\b/i.test(words) ? /,/ : pattern('instead')).exec(words.slice(start));
  const before = words.slice(0, start);
  const after = resumption ? words.slice(start + resumption.index + resumption[0].length) : '';
  const count = (text: string): number => text.split(COMMAND).length - 1;
  const kept = /^\W*$/.test(before) ? 0 : count(before);
  return {
    ...sentence,
    words: `${before}; ${after}`,
    commands: [...commands.slice(0, kept), ...commands.slice(commands.length - count(after))],
  };
}
