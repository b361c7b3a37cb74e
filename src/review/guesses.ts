/** The guesses of the runbooks under review. */
import { parseAnswer } from '../model/answer.js';
import { uniqueBy } from '../model/collections.js';
import { findNode } from '../model/inventory.js';
import type { Answer, Guess, RunbookReading } from '../model/reading.js';
import type { AnswerEntry } from '../advice/repair/answers.js';
import { escape } from '../model/escape.js';
import { shorten } from '../report/text/escape.js';
import type { Subject } from './subject.js';

export interface GuessItem {
  /** Unique among all runbooks. */
  readonly id: string;
  readonly guess: Guess;
  readonly answers: RunbookReading['answers'];
  readonly file: string;
  readonly line: number;
}

const COMMENT_WIDTH = 80;

/** In the order of the files and their lines. A guess that several clusters share is listed once. */
export function guessItems({ readings, sources }: Subject): GuessItem[] {
  const items = readings.flatMap(({ guesses, answers }) =>
    guesses
      .map((guess) => ({ id: `${answers.file}#${guess.key}`, guess, answers, ...sources.locate(guess.place) }))
      .sort((a, b) => (a.file === b.file ? a.line - b.line : a.file < b.file ? -1 : 1)),
  );
  return uniqueBy(items, (item) => item.id);
}

/** Parses `action=drain nodes=cp-1,cp-2 batch=1`. Node names must exist, unless no plan was simulated. */
export function parseCorrection(text: string, { simulated }: Subject): ReturnType<typeof parseAnswer> {
  const fields: Record<string, unknown> = {};
  for (const word of text
    .trim()
    .replace(/\s*([,=])\s*/g, '$1')
    .split(/\s+/)) {
    const [, name, value] = /^(\w+)=(.+)$/.exec(word) ?? [];
    if (name === undefined || value === undefined) return { problem: `expected action=NAME, nodes=A,B or batch=N instead of "${word}"` };
    fields[name] = name === 'nodes' ? value.split(',') : /^\d+$/.test(value) ? Number(value) : value;
  }
  const answer = parseAnswer(fields);
  const exists = (name: string): boolean =>
    simulated.length === 0 || simulated.some(({ inventory }) => findNode(inventory, name) !== undefined);
  const unknown = 'nodes' in answer ? answer.nodes?.find((name) => !exists(name)) : undefined;
  return unknown === undefined ? answer : { problem: `the cluster has no node "${unknown}"` };
}

export function describeAnswer(answer: Answer | undefined): string {
  if (answer?.kind !== 'correct')
    return { confirm: 'confirmed', skip: 'skipped', run: 'made a step', none: 'open' }[answer?.kind ?? 'none'];
  const { action, nodes, batch } = answer;
  return [action && `action=${action}`, nodes && `nodes=${nodes.join()}`, batch && `batch=${batch}`].filter(Boolean).join(' ');
}

/** The entry repeats the line, for the people who read the answers file. */
export function answerEntry({ sources }: Subject, { guess, file, line }: GuessItem, answer: Answer): AnswerEntry {
  const text = sources.line(file, line)?.trim().replaceAll('\t', ' ') ?? '';
  return { key: guess.key, answer, comment: shorten(escape(text), COMMENT_WIDTH, '...') };
}
