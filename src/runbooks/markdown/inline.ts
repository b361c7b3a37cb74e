/** Tells the inline commands that are to be run from those that a sentence talks about. */
import type { Surroundings } from './intent.js';
import { hasNodePlaceholder } from './placeholders.js';
import type { Clause } from './prose/clauses.js';
import { isImperative, isStatement, mainClause, startsWithVerb } from './prose/grammar.js';
import { namedTarget } from './prose/targets.js';
import { isFiller } from './prose/vocabulary.js';
import { COMMAND, type Sentence } from './sentences.js';
import { type Excerpt, type Session } from './session.js';
import { isDisruptiveLine, isUnknownDisruption } from './transcript.js';
import { says, sourceOf } from './words/words.js';
import { headOf } from './accounting/guesses.js';

const RUNS = new RegExp(String.raw`${sourceOf('run')}(?: \S+){0,3}\s*$`, 'i');
const NOTE = /^\W*(?:note|nb|warning|caution|tip|example|e\.g\.)\b/i;
/** The command is the object of a relative clause, or follows an article. */
const IS_NOUN = /\b(?:(?:which|that) \w+s|(?:the|an?|each|every|any)(?: next| last| first| raw| plain)?) *$/i;
/** What follows a command that stands at the start of its sentence. */
const REMARK = /^\s*(?:[:：#—–]|- |\p{Script=Han})/u;
const CONTINUES_STATEMENT = /^\s*(?:commands?\b|flags?\b|\/|['’]s\b|,? which\b|re-?[a-z]+s\b)/i;

/** Whether the sentence tells the reader to run its commands. */
export function isTyped({ words, commands }: Sentence, clauses: readonly Clause[], { kind }: Surroundings): boolean {
  const [before = '', after = ''] = words.split(COMMAND);
  const lead = mainClause(before);
  if (RUNS.test(before) && !/\b(?:may|not) run\b/i.test(before)) return true;
  if (!isImperative(lead) && (CONTINUES_STATEMENT.test(after) || (startsWithVerb(after) && !/^\s*is (?:healthy|success)/.test(after))))
    return false;
  if (/[:：]\s*$/.test(before)) return !NOTE.test(before) && !/\([^)]*$/.test(before);
  if (before.trim() === '' && REMARK.test(after) && !hasNodePlaceholder(commands[0]?.text ?? '')) return true;
  if (IS_NOUN.test(before) || isStatement(lead) || isStatement(before.replace(/\([^)]*$/, ''))) return false;
  return (
    kind === 'item' ||
    (kind === 'overview' && before.trim() === '') ||
    isFiller(words) ||
    clauses.some(({ verb }) => verb) ||
    says(before, 'run') ||
    /\b(?:use|then|with)\b|,\s*$/i.test(before)
  );
}

/** Whether a disruptive command outside the steps, which names no node, only repeats what the code blocks do. */
export function isQuoted({ inventory }: Session, command: Excerpt, { kind, isRemark, code, delegates }: Surroundings): boolean {
  const { text } = command;
  if (!(kind === 'overview' || isRemark) || !(isDisruptiveLine(command) || isUnknownDisruption(text))) return false;
  const isInCode = code.includes(headOf(text).split(' ').at(-1)!) || (kind === 'overview' && delegates === true);
  return isInCode && !namedTarget(text, inventory) && !/\b(?:scale|delete|rollout|taint|patch) /.test(text);
}
