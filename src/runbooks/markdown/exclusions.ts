/** The sections and blocks that are not steps, by their titles and lead-ins. */
import { keyOf, type Label, type Reason } from './accounting/labels.js';
import type { Block } from './blocks.js';
import { isFailureHandling, isTitled } from './headings.js';
import { isRollback, PROHIBITION } from './prose/vocabulary.js';
import type { Sentence } from './sentences.js';
import type { Session } from './session.js';
import { introducedBy, LOOKAHEAD, runsProcedure } from './surroundings.js';
import { says } from './words/words.js';
import { upTo } from './lists.js';

export type Exclusion = Pick<Label, 'reason' | 'block' | 'problem'>;

/** Introduces a list of what a command does, as in "The playbook will:". */
const EXPLAINS_COMMAND = /^(?:(?:the|this) (?:\S+ ){0,2}(?:script|playbook|role|command)\b.{0,80}|this |it )(?:will|does)(?: \w+){0,4}:$/i;
const URGENT = { severity: 'warning', message: 'this is read as failure handling and is not simulated, but may be planned work' } as const;

/** Undefined if the user has answered that what the block introduces is a step. */
export const exclusionBy = ({ decisions }: Session, { at }: Block, reason: Reason | undefined, title = ''): Exclusion | undefined =>
  reason && !decisions.has(`${reason} ${keyOf(at)}`)
    ? { reason, block: at, problem: isTitled(title, 'emergency') ? URGENT : undefined }
    : undefined;

/** Why the blocks that a heading or a sentence introduces are not steps. */
export function reasonIn(words: string, isHeading: boolean): Reason | undefined {
  const isTitle = isHeading ? isFailureHandling(words) : isRollback(words) && words.length < 30 && !/[:：]\s*\S/.test(words);
  if (isTitle || says(words, 'failure')) return 'rollback or failure handling';
  const forbids = words.replace(/^\w+: /, '').search(PROHIBITION) === 0 && !/[.。!]$|[,，]|until|before|without|skip|interrupt/.test(words);
  return forbids ? 'prohibition' : undefined;
}

/** Ends the blocks under a label such as "**Rollback**". */
const isNextLabel = ({ kind, text, items }: Block): boolean =>
  kind === 'heading' || (items.length === 0 && (text.startsWith('**') || says(text.slice(0, 6), 'stepNumber')));

/** What a paragraph excludes: itself, or the blocks that it introduces. */
export function excludedBy(blocks: readonly Block[], index: number, sentences: readonly Sentence[]): [Reason | undefined, Block[]] {
  const block = blocks[index]!;
  const last = sentences.at(-1)?.words ?? '';
  const [label = '', ...rest] = (sentences[0]?.words ?? '').split(/[:：]/);
  if (rest.join('') !== '' && isTitled(label, 'rollback')) return ['rollback or failure handling', [block]];
  const reason = !/[.。]$/.test(last) || says(last, 'following') || last.includes('this') ? reasonIn(last, false) : undefined;
  const isLabel = block.items.length === 0 && /^\*\*[^*]+\*\*$/.test(block.text) && isRollback(last);
  if (reason) return [reason, isLabel ? upTo(blocks.slice(index + 1, index + LOOKAHEAD), isNextLabel) : introducedBy(blocks, index)];
  const explains =
    EXPLAINS_COMMAND.test(last) && blocks.slice(Math.max(0, index - 5), index + 20).some(({ lines }) => lines.some(runsProcedure));
  return ['summary', explains ? introducedBy(blocks, index).filter(({ kind }) => kind === 'paragraph') : []];
}

export const introducesOutput = (words: string): boolean => says(words, 'sample') && !says(words, 'run') && !words.endsWith('.');
