/** The answers that each open question of a runbook can get. */
import { type Commentable, type Commentables, commentPositions } from '../../input/runbooks/readings/comment-positions.js';
import { type Functions, functionsIn } from '../../input/runbooks/readings/covered-calls.js';
import { isShellFile } from '../../input/runbooks/shell/calls.js';
import { knownPhrases } from '../../kubernetes/addons/wait-phrases.js';
import { askedPlaces, type Finding } from '../../model/finding.js';
import { findNode, type Inventory } from '../../model/inventory.js';
import { type Place, placeKey, placeOf, samePlace, tokens } from '../../model/place.js';
import { lazy } from '../../model/memoize.js';
import {
  CHANGES_NOTHING,
  commentEdit,
  type EffectKind,
  type Insertion,
  type LineAnswers,
  OWN_NODE,
  type PossibleAnswer,
} from '../../model/question.js';
import { lineKey, type Guess, type LineReading, type RunbookReading } from '../../model/reading.js';
import type { Timeline } from '../../model/timeline.js';
import { definedFields } from '../../model/values.js';
import type { Source } from '../../source/source.js';
import type { Sources } from '../reporter.js';
import { rowsForCommand, rowsForModule } from '../../input/runbooks/vocabulary/proposals.js';
import type { RowEntry } from '../../model/command-row.js';

export interface Asked {
  /** The open findings that ask something. */
  readonly findings: readonly Finding[];
  readonly lines: readonly LineReading[];
  readonly steps: Timeline['steps'];
  readonly reading: RunbookReading;
  readonly inventory: Inventory;
  readonly texts: ReadonlyMap<string, Source>;
  readonly sources: Sources;
}

const NODE_ACTIONS = /^(?:cordon|drain|uncordon|reboot|shutdown)$/;

const variablesIn = (text: string): string[] => [...text.matchAll(/\$\{?([A-Za-z_]\w*)/g)].map((match) => `$${match[1]}`);

function textOf({ file, firstLine, lastLine }: Commentable, { sources }: Asked): string {
  return Array.from({ length: lastLine - firstLine + 1 }, (_, index) => sources.line(file, firstLine + index) ?? '').join('\n');
}

/** The nodes that a command runs on or names, in the words of its runbook. */
function stoppedCandidates({ own, place }: Question, position: Commentable, asked: Asked): string[] {
  const { lines, steps, sources, inventory, texts } = asked;
  const onNodes = lines.filter(({ actions = [] }) => actions.some((action) => NODE_ACTIONS.test(action)));
  const namesIn = (text: string): string[] => text.split(/[^\w.-]+/).filter((word) => findNode(inventory, word) !== undefined);
  const loops = [...(texts.get(own.file)?.text ?? '').matchAll(/\bfor (\w+) in (.*)/g)].filter((match) => namesIn(match[2]!).length > 0);
  const inSteps = onNodes.flatMap(({ file, line }) => variablesIn(sources.line(file, line) ?? ''));
  const nodeVariables = new Set([...inSteps, ...loops.map((match) => `$${match[1]}`)]);
  const text = textOf(position, asked);
  const variables = variablesIn(text).filter((name) => nodeVariables.has(name));
  // Another command of the line may run on nodes although this one does not.
  const runsLocally = steps.some(({ step, nodes }) => nodes.length === 0 && samePlace(placeOf(step, 'command'), place));
  return own.nodes && !runsLocally ? [OWN_NODE] : [...new Set([...variables, ...namesIn(text)])];
}

/** `waits for` replaces its statement, which must hold nothing but waits and unknown commands. The other steps of a shared line are not its own. */
function hasNoOtherStep({ file, firstLine, lastLine, sharesLines }: Commentable, { lines }: Asked): boolean {
  const inside = lines.filter((one) => one.file === file && one.line >= firstLine && one.line <= lastLine);
  const isReplaceable = (action: string, { statable }: LineReading): boolean =>
    action === 'run' ? statable !== undefined : action === 'wait' || sharesLines === true;
  return inside.every((line) => (line.actions ?? []).every((action) => isReplaceable(action, line)));
}

/** One question about a line. */
interface Question {
  readonly own: LineReading;
  readonly place: Place;
  readonly findings: readonly Finding[];
}

/** Another question about the same text, such as that about a condition, is not settled by what the command changes. */
function effectsOf({ own: { statable }, place }: Question): readonly EffectKind[] {
  const isAboutCommand = statable?.programs.length === 0 || tokens(place.pointer).at(-1) === 'command';
  return statable && isAboutCommand ? statable.effects : [];
}

const neededWaits = (findings: readonly Finding[]): string[] => findings.flatMap(({ mistake }) => mistake?.answer ?? []);

/** The positions of the comments that fit what is asked. */
function fittingComments(question: Question, found: Commentables, asked: Asked): Commentables {
  const { own, findings } = question;
  const position = found.waits;
  const isOwnWait = own.actions?.includes('wait') === true && !(position?.sharesLines && found.nothing);
  const isWait = neededWaits(findings).length > 0 || position?.isPoll === true || isOwnWait;
  const waits = position && isWait && hasNoOtherStep(position, asked) ? position : undefined;
  // The question about a poll is what it waits for.
  const effects = waits?.isPoll ? [] : effectsOf(question);
  return definedFields({
    nothing: effects.includes('nothing') ? found.nothing : undefined,
    stops: effects.includes('stops') ? found.stops : undefined,
    waits,
  });
}

function commentAnswers(question: Question, comments: Commentables, asked: Asked): PossibleAnswer[] {
  function answers(kind: 'waits' | 'nothing' | 'stops', phrases: (position: Commentable) => readonly string[]): PossibleAnswer[] {
    const position = comments[kind];
    return position ? [...new Set(phrases(position))].map((words) => ({ kind, words, edit: commentEdit(position, words) })) : [];
  }
  const knownWaits = (): string[] => [...knownPhrases(asked.inventory), 'nothing'].map((phrase) => `waits for ${phrase}`);
  return [
    ...answers('waits', () => [...neededWaits(question.findings), ...knownWaits()]),
    ...answers('nothing', () => [CHANGES_NOTHING]),
    ...answers('stops', (position) => stoppedCandidates(question, position, asked).map((name) => `stops ${name}`)),
  ];
}

/** A row describes one unknown program or module. The place of a task is the name of its module. */
function rowsFor({ own: { statable }, place }: Question, answers: readonly PossibleAnswer[], asked: Asked): RowEntry[] {
  const { steps, inventory, sources } = asked;
  if (!statable || new Set(statable.programs).size > 1) return [];
  const phrases = answers.map(({ words }) => words);
  if (statable.programs.length === 0) {
    const { file, line, column, endColumn } = sources.locate(place);
    const module = sources.line(file, line)?.slice(column - 1, endColumn - 1) ?? '';
    return /^[\w.]+$/.test(module) && !/^(?:local_)?action$/.test(module) ? rowsForModule(module, phrases) : [];
  }
  const commands = steps.flatMap(({ step }) => (samePlace(placeOf(step, 'command'), place) ? (step.command ?? []) : []));
  return rowsForCommand([...new Set(commands)], phrases, inventory);
}

/** Undefined for a question that no comment is meant for, such as a missing value. */
function obstacleOf(question: Question, found: Commentables): LineAnswers['obstacle'] {
  const { own, place, findings } = question;
  if (effectsOf(question).length > 0) return found.coversOthers ? 'shared' : 'syntax';
  const isWork = own.actions?.includes('run') === true && tokens(place.pointer).at(-1) === 'command';
  if (isWork) return 'harm';
  if (neededWaits(findings).length === 0) return undefined;
  return found.replacesOthers || found.waits ? 'shared' : 'syntax';
}

function functionsOf({ lines, texts }: Asked): Functions {
  const files = [...new Set(lines.map(({ file }) => file))].flatMap((file) => texts.get(file) ?? []);
  return new Map(files.flatMap(({ file, text }) => (isShellFile(file, text) ? [...functionsIn(text)] : [])));
}

function appended({ file, text = '' }: RunbookReading['answers'], entry: string): Insertion {
  const lines = text.split('\n');
  const last = lines.at(-1)!;
  const eol = text.includes('\r\n') ? '\r\n' : '\n';
  return { file, line: lines.length, column: last.length + 1, text: `${last === '' ? '' : eol}${entry}${eol}` };
}

function guessAnswers({ key, setAside }: Guess, { answers }: RunbookReading): PossibleAnswer[] {
  const answer = (kind: PossibleAnswer['kind'], words: string): PossibleAnswer => ({
    kind,
    words,
    edit: appended(answers, `${key}: ${kind}`),
  });
  return [answer('confirm', 'the reading is right'), setAside ? answer('run', 'it is a step') : answer('skip', 'it is no step')];
}

export function possibleAnswers(asked: Asked): LineAnswers[] {
  const { findings, lines, reading, texts, sources } = asked;
  const places = findings.flatMap((finding) => askedPlaces(finding).map((place) => ({ finding, place })));
  const byLine = Map.groupBy(places, ({ place }) => lineKey(sources.locate(place)));
  const functions = lazy(() => functionsOf(asked));
  const guesses = Map.groupBy(
    reading.guesses.filter(({ answer }) => !answer),
    ({ place }) => lineKey(sources.locate(place)),
  );
  function answersTo(question: Question): LineAnswers {
    const { own, place } = question;
    const location = sources.locate(place);
    const { file, line } = location;
    const text = texts.get(file)?.text ?? '';
    const found = commentPositions({ location, text, programs: own.statable?.programs ?? [], functions: functions() });
    const comments = fittingComments(question, found, asked);
    const [guess] = guesses.get(lineKey(own)) ?? [];
    const ofComments = commentAnswers(question, comments, asked);
    const answers = [...(guess ? guessAnswers(guess, reading) : []), ...ofComments];
    const rows = rowsFor(question, ofComments, asked);
    const obstacle = guess || Object.keys(comments).length > 0 ? undefined : obstacleOf(question, found);
    return { file, line, place, comments, answers, ...(rows.length > 0 && { rows }), ...definedFields({ obstacle }) };
  }
  return lines.flatMap((own) => {
    const byPlace = Map.groupBy(byLine.get(lineKey(own)) ?? [], ({ place }) => placeKey(place));
    return [...byPlace.values()].map((same) => answersTo({ own, place: same[0]!.place, findings: same.map(({ finding }) => finding) }));
  });
}
