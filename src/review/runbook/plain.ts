/** The commands of the line-based review for a runbook. They press the keys of its screen. */
import { escape } from '../../model/escape.js';
import { describeGuess } from '../../model/guess-wording.js';
import { EXPIRY_HINT } from '../expiry.js';
import { describeAnswer, guessItems, parseCorrection } from '../guesses.js';
import { typed } from '../prompt.js';
import { type Next, type RunbookScreen, type State, withNotice } from '../state.js';
import { actionsAt, askingReason, decided, undone } from './actions.js';
import { isAbout, openItems, textRows } from './cursor.js';
import { answeringGuess, isLoss, tolerating } from './decisions.js';
import { detailText } from './detail.js';
import { describeRisk, openRisks } from './standing.js';
import { describeOpen, marginInReview, signOf } from './view.js';

export const RUNBOOK_HELP = `lines             list the lines of a runbook, each with its reading
items             list what is open in it, with the keys; item N KEY [TEXT] settles one; undo takes that back
risks             list its standing risks; risk N REASON or risk outages REASON tolerates them
guesses           list its guesses; guess N confirm, skip, run or nodes=A,B answers one`;

const GUESS_USAGE = 'guess N confirm, skip, run, or action=NAME nodes=A,B batch=N: use a number from guesses.';

function listLines(state: State): string {
  const items = openItems(state);
  const lines = textRows(state).map((row) => {
    if (row.line === 0) return `${row.file}:`;
    const item = items.find((one) => isAbout(one, row));
    const margin = `${signOf(item)} ${marginInReview(row.reading, item?.kind === 'question')}`.trim();
    return `${row.line}${margin && ` (${margin})`}: ${state.subject.sources.line(row.file, row.line)?.trim().replaceAll('\t', ' ') ?? ''}`;
  });
  return lines.map(escape).join('\n') || 'The plan is no runbook.';
}

function listItems(state: State): string {
  const items = openItems(state);
  const entries = items.map(({ key }, index) => {
    const screen: RunbookScreen = { name: 'runbook', item: key };
    const keys = actionsAt(state, screen).map((action) => `${action.key} ${action.label}`);
    return `${index + 1}.${detailText(state, screen)} Keys: ${keys.join(', ') || 'none; type risks'}`;
  });
  return [`Open: ${describeOpen(items)}.`, ...entries, ...(entries.length > 0 ? [EXPIRY_HINT] : [])].join('\n');
}

function listRisks(state: State): string {
  const entries = openRisks(state).map((risk, index) => `${index + 1}. ${describeRisk(state, risk).map(escape).join('\n   ')}`);
  return entries.length > 0 ? [...entries, EXPIRY_HINT].join('\n') : 'There is no open standing risk.';
}

function listGuesses({ subject }: State): string {
  const entries = guessItems(subject).map(({ guess, file, line }, index) => {
    const heading = escape(
      `${index + 1}. ${describeAnswer(guess.answer)}: ${file}:${line}: ${subject.sources.line(file, line)?.trim() ?? ''}`,
    );
    return `${heading}\n   ${escape(describeGuess(guess))}`;
  });
  return entries.join('\n') || 'Nothing was guessed.';
}

/** Types the text into the prompt that a key has opened. Without text, the prompt keeps what it proposes. */
function filledIn({ state: { prompt, ...state }, effects }: Next, words: readonly string[]): Next {
  if (!prompt) return { state, effects };
  const done = typed(state, { ...prompt, text: words.length > 0 ? words.join(' ') : prompt.text }, 'enter');
  const { prompt: _, ...closed } = done.state;
  return { ...done, state: closed };
}

function settleItem(state: State, [number, key, ...words]: readonly string[]): Next {
  const item = openItems(state)[Number(number) - 1];
  const action = item && actionsAt(state, { name: 'runbook', item: item.key }).find((one) => one.key === key);
  return action ? filledIn(action.run(), words) : withNotice(state, 'item N KEY [TEXT]: use a number and a key from items.');
}

function tolerate(state: State, [which, ...words]: readonly string[]): Next {
  const all = openRisks(state);
  const risks = which === 'outages' ? all.filter((risk) => !isLoss(risk)) : all.filter((_, index) => which === `${index + 1}`);
  if (risks.length === 0) return withNotice(state, 'risk N REASON, or risk outages REASON: use a number from risks.');
  return filledIn(askingReason(state, tolerating(state.subject, state.timeline, risks)), words);
}

function answerGuess(state: State, [number, ...words]: readonly string[]): Next {
  const guess = guessItems(state.subject)[Number(number) - 1];
  if (!guess || words.length === 0) return withNotice(state, GUESS_USAGE);
  const kind = (['confirm', 'skip', 'run'] as const).find((one) => one === words.join(' '));
  const answer = kind ? { kind } : parseCorrection(words.join(' '), state.subject);
  return 'problem' in answer ? withNotice(state, answer.problem) : decided(state, answeringGuess(state.subject, guess, answer, undefined));
}

/** The text to print, or the next state with its notice. Undefined for another command. */
export function answerOnRunbook(state: State, verb: string, words: readonly string[]): string | Next | undefined {
  switch (verb) {
    case 'lines':
      return listLines(state);
    case 'items':
      return listItems(state);
    case 'risks':
      return listRisks(state);
    case 'guesses':
      return listGuesses(state);
    case 'item':
      return settleItem(state, words);
    case 'risk':
      return tolerate(state, words);
    case 'guess':
      return answerGuess(state, words);
    case 'undo':
      return state.decisions.length > 0 ? undone(state) : undefined;
    default:
      return undefined;
  }
}
