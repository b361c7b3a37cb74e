/** The guesses of the runbooks under review, and the answers that are not saved yet. */
import { parseAnswer } from '../model/answer.js';
import { uniqueBy } from '../model/collections.js';
import { findNode } from '../model/inventory.js';
import type { Answer, Guess, RunbookReading } from '../model/reading.js';
import { type AnswerEntry, answersChange } from '../advice/repair/answers.js';
import { escape } from '../model/escape.js';
import { shorten } from '../report/text/escape.js';
import { type Next, opened, type State, withNotice } from './state.js';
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

export const answerOf = ({ answers }: State, { id, guess }: GuessItem): Answer | undefined => answers?.get(id) ?? guess.answer;

export function withAnswers(state: State, items: readonly GuessItem[], answer: Answer): State {
  return { ...state, answers: new Map([...(state.answers ?? []), ...items.map(({ id }) => [id, answer] as const)]) };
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

/** Shows the diff of the answers files. `back` is the number of screens to close once it is written. */
export function savingAnswers(state: State, back: number): Next {
  const { subject, answers } = state;
  const answered = guessItems(subject).filter(({ id }) => answers?.has(id));
  if (answered.length === 0) return withNotice(state, 'no new answers to save');
  const files = [...new Map(answered.map((item) => [item.answers.file, item.answers])).values()];
  const entryOf = (item: GuessItem): AnswerEntry => ({
    key: item.guess.key,
    answer: answerOf(state, item)!,
    comment: shorten(escape(subject.sources.line(item.file, item.line)?.trim().replaceAll('\t', ' ') ?? ''), COMMENT_WIDTH, '...'),
  });
  const changes = files.map((one) => answersChange(one, answered.filter((item) => item.answers.file === one.file).map(entryOf)));
  const refused = files.find((_, index) => !changes[index]);
  if (refused) return withNotice(state, `cannot add answers to ${refused.file}: write it as one KEY: ANSWER per line`, true);
  return opened(state, {
    name: 'diff',
    title: 'Save the answers',
    changes: changes.filter((change) => change !== undefined),
    top: 0,
    back,
  });
}
