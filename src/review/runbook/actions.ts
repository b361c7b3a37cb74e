/** The keys that settle what is under the cursor. */
import { hasDiff } from '../../model/mistake.js';
import { uniqueBy } from '../../model/collections.js';
import { CHANGES_NOTHING, type CommentPosition, type LineAnswers } from '../../model/question.js';
import type { Answer } from '../../model/reading.js';
import { parseJustification } from '../expiry.js';
import { type GuessItem, guessItems, parseCorrection } from '../guesses.js';
import { type Next, type Prompt, type RunbookScreen, type State, stay, withNotice } from '../state.js';
import { cursorOf, isAt, openItems, textRows } from './cursor.js';
import { accepting, answeringGuess, commenting, describeTerms, describing, repairing, type Unreasoned, withReason } from './decisions.js';
import type { Decision } from './draft.js';
import type { Item } from './items.js';
import { list } from '../../model/list.js';

export interface Action {
  readonly key: string;
  readonly label: string;
  readonly run: () => Next;
}

/** The list of standing risks closes once it is empty. */
function withDecisions(before: State, decisions: readonly Decision[], item: string | undefined, text: string): Next {
  const state: State = { ...before, decisions, notice: { text, bad: false } };
  const hasRisks = openItems(state).some(({ kind }) => kind === 'standing');
  const screens = state.stack.filter(({ name }) => name !== 'standing' || hasRisks);
  const stack = screens.map((screen) =>
    screen.name === 'runbook' ? { name: screen.name, item, last: textRows(before)[cursorOf(before, screen).row] } : screen,
  );
  return { state: { ...state, stack: stack as unknown as State['stack'] }, effects: [{ do: 'decide' }] };
}

/** Adds a decision, and moves the cursor to the item that follows those it settles. Nothing waits for the simulation. */
export function decided(state: State, decision: Decision): Next {
  const items = openItems(state);
  const index = items.findIndex(({ key }) => decision.items.includes(key));
  const next = items.slice(index + 1).find(({ key }) => !decision.items.includes(key));
  const notice = decision.terms === undefined ? decision.summary : `${decision.summary}. ${decision.terms}`;
  return withDecisions(state, [...state.decisions, decision], next?.key, notice);
}

export function undone(state: State): Next {
  const last = state.decisions.at(-1);
  return last
    ? withDecisions(state, state.decisions.slice(0, -1), last.items[0], `undone: ${last.summary}`)
    : withNotice(state, 'nothing to undo');
}

const asking = (state: State, prompt: Omit<Prompt, 'before'>): Next => stay({ ...state, prompt: { ...prompt, before: '' } });

export function askingReason(state: State, decision: Unreasoned | string): Next {
  if (typeof decision === 'string') return withNotice(state, decision, true);
  const settle = (text: string): Decision | string => {
    const justification = parseJustification(text, state.subject.today);
    return typeof justification === 'string' ? justification : withReason(decision, justification);
  };
  return asking(state, { asks: 'acceptance', text: '', about: describeTerms(decision), settle });
}

function guessActions(state: State, guess: GuessItem, item: Item | undefined): Action[] {
  const { subject } = state;
  const answer = (kind: Exclude<Answer['kind'], 'correct'>) => (): Next => decided(state, answeringGuess(subject, guess, { kind }, item));
  function settle(text: string): Decision | string {
    const correction = parseCorrection(text, subject);
    return 'problem' in correction ? correction.problem : answeringGuess(subject, guess, correction, item);
  }
  return [
    { key: 'y', label: 'right', run: answer('confirm') },
    guess.guess.setAside ? { key: 'r', label: 'a step', run: answer('run') } : { key: 's', label: 'no step', run: answer('skip') },
    { key: 'c', label: 'correct', run: () => asking(state, { asks: 'correction', text: '', settle }) },
  ];
}

function commentActions(state: State, item: Item, { line, comments, answers }: LineAnswers): Action[] {
  const decision = (position: CommentPosition, phrase: string): Decision => commenting(state.subject, item, line, position, phrase);
  const prompt = (asks: 'stops' | 'waits', lead: string, position: CommentPosition) => (): Next => {
    const choices = answers.flatMap(({ kind, words }) => (kind === asks ? words.slice(lead.length) : []));
    const settle = (text: string): Decision | string =>
      state.subject.problemOfComment(state.timeline, lead + text) ?? decision(position, lead + text);
    return asking(state, { asks, text: choices[0] ?? '', isProposed: true, choices, settle });
  };
  const { waits, nothing, stops } = comments;
  return [
    ...(waits ? [{ key: 'w', label: 'waits for', run: prompt('waits', 'waits for ', waits) }] : []),
    ...(nothing ? [{ key: 'h', label: 'changes nothing', run: () => decided(state, decision(nothing, CHANGES_NOTHING)) }] : []),
    ...(stops ? [{ key: 's', label: 'stops', run: prompt('stops', 'stops ', stops) }] : []),
  ];
}

/** The pattern has the place of the node only if the answer needs it. */
function everywhereAction(state: State, item: Item, { file, rows = [] }: LineAnswers): Action[] {
  const [first] = rows;
  if (!first) return [];
  function settle(does: string): Decision | string {
    const row = { ...(rows.find((one) => one.does.includes('$') === does.includes('$')) ?? first), does };
    return state.subject.problemOfRow(row) ?? describing(state.subject, item, file, row);
  }
  const choices = rows.map(({ does }) => does);
  const about = `The answer applies to ${list([...new Set(rows.map(({ run, module }) => `\`${run ?? module}\``))], 'or')}.`;
  const prompt = { asks: 'everywhere', text: first.does, isProposed: true, about, choices, settle } as const;
  return [{ key: 'E', label: 'everywhere', run: () => asking(state, prompt) }];
}

function repairAction(state: State, item: Item): Action[] {
  if (item.kind !== 'mistake' || !hasDiff(item.cause.original.mistake!)) return [];
  const run = (): Next => {
    const decision = repairing(state.subject, item);
    return typeof decision === 'string' ? withNotice(state, decision, true) : decided(state, decision);
  };
  return [{ key: 'r', label: 'repair', run }];
}

/** In the order of their use. A guess that has an answer can get another. */
export function actionsAt(state: State, screen: RunbookScreen): Action[] {
  const { row, item } = cursorOf(state, screen);
  const at = textRows(state)[row];
  const guess = at && guessItems(state.subject).find((one) => isAt(one, at));
  const ofGuess = guess
    ? guessActions(
        state,
        guess,
        openItems(state).find((one) => one.kind === 'question' && isAt(one.at, guess)),
      )
    : [];
  if (!item) return ofGuess;
  if (item.kind === 'standing') return ofGuess;
  const line = item.kind === 'question' && at ? item.question.lines.find((one) => isAt(one, at)) : undefined;
  const ofComment = line ? [...commentActions(state, item, line), ...everywhereAction(state, item, line)] : [];
  const accept: Action = { key: 'a', label: 'accept', run: () => askingReason(state, accepting(state.subject, item)) };
  return uniqueBy([...repairAction(state, item), ...ofGuess, ...ofComment, accept], ({ key }) => key);
}
