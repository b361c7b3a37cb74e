/** The answers that each open question of a runbook can get. */
import { commentPosition, type Commentable } from '../../input/runbooks/readings/comment-positions.js';
import { knownPhrases } from '../../kubernetes/addons/wait-phrases.js';
import { groupBy } from '../../model/collections.js';
import { askedPlaces, type Finding } from '../../model/finding.js';
import { findNode, type Inventory } from '../../model/inventory.js';
import { CHANGES_NOTHING, commentEdit, type Insertion, type LineAnswers, OWN_NODE, type PossibleAnswer } from '../../model/question.js';
import { lineKey, type Guess, type LineReading, type RunbookReading } from '../../model/reading.js';
import type { Source } from '../../source/source.js';
import type { Sources } from '../reporter.js';

export interface Asked {
  /** The open findings that ask something. */
  readonly findings: readonly Finding[];
  readonly lines: readonly LineReading[];
  readonly reading: RunbookReading;
  readonly inventory: Inventory;
  readonly texts: ReadonlyMap<string, Source>;
  readonly sources: Sources;
}

const NODE_ACTIONS = /^(?:cordon|drain|uncordon|reboot|shutdown)$/;

const variablesIn = (text: string): string[] => [...text.matchAll(/\$\{?([A-Za-z_]\w*)/g)].map((match) => `$${match[1]}`);

function textOf({ file, line, endLine }: Commentable, { sources }: Asked): string {
  return Array.from({ length: endLine - line + 1 }, (_, index) => sources.line(file, line + index) ?? '').join('\n');
}

/** The nodes that a command runs on or names, in the words of its runbook. */
function stoppedCandidates(own: LineReading, position: Commentable, asked: Asked): string[] {
  const { lines, sources, inventory, texts } = asked;
  const onNodes = lines.filter(({ actions = [] }) => actions.some((action) => NODE_ACTIONS.test(action)));
  const namesIn = (text: string): string[] => text.split(/[^\w.-]+/).filter((word) => findNode(inventory, word) !== undefined);
  const loops = [...(texts.get(own.file)?.text ?? '').matchAll(/\bfor (\w+) in (.*)/g)].filter((match) => namesIn(match[2]!).length > 0);
  const inSteps = onNodes.flatMap(({ file, line }) => variablesIn(sources.line(file, line) ?? ''));
  const nodeVariables = new Set([...inSteps, ...loops.map((match) => `$${match[1]}`)]);
  const text = textOf(position, asked);
  const variables = variablesIn(text).filter((name) => nodeVariables.has(name));
  return own.nodes ? [OWN_NODE] : [...new Set([...variables, ...namesIn(text)])];
}

/** A comment speaks of its whole statement, so that must hold nothing but waits and unknown commands. */
function hasNoOtherStep({ file, line, endLine }: Commentable, { lines }: Asked): boolean {
  const inside = lines.filter((one) => one.file === file && one.line >= line && one.line <= endLine);
  return inside.every(({ actions = [], statable }) => actions.every((action) => action === 'wait' || (action === 'run' && statable)));
}

function commentAnswers(own: LineReading, findings: readonly Finding[], position: Commentable, asked: Asked): PossibleAnswer[] {
  const answer = (kind: PossibleAnswer['kind'], words: string): PossibleAnswer => ({ kind, words, edit: commentEdit(position, words) });
  const statable = position.isCompound ? [] : (own.statable ?? []);
  const needed = findings.flatMap(({ mistake }) => mistake?.answer ?? []);
  const mayWait = position.isPoll === true || own.actions?.includes('wait') === true;
  const isWait = needed.length > 0 || mayWait;
  const waits = isWait ? [...needed, ...[...knownPhrases(asked.inventory), 'nothing'].map((phrase) => `waits for ${phrase}`)] : [];
  return [
    ...[...new Set(waits)].map((words) => answer('waits', words)),
    ...(statable.includes('nothing') ? [answer('nothing', CHANGES_NOTHING)] : []),
    ...(statable.includes('stops') ? stoppedCandidates(own, position, asked).map((name) => answer('stops', `stops ${name}`)) : []),
  ];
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
  const places = findings.flatMap((finding) => askedPlaces(finding).map((place) => ({ finding, key: lineKey(sources.locate(place)) })));
  const byLine = groupBy(places, ({ key }) => key);
  const guesses = groupBy(
    reading.guesses.filter(({ answer }) => !answer),
    ({ place }) => lineKey(sources.locate(place)),
  );
  return lines.flatMap((own): LineAnswers | [] => {
    const { file, line } = own;
    const about = byLine.get(lineKey(own))?.map(({ finding }) => finding);
    if (!about) return [];
    const found = commentPosition(file, texts.get(file)?.text ?? '', line);
    const position = found && hasNoOtherStep(found, asked) ? found : undefined;
    const comments = position ? commentAnswers(own, about, position, asked) : [];
    const canStop = position?.isCompound === false && own.statable?.includes('stops') === true;
    const [guess] = guesses.get(lineKey(own)) ?? [];
    const answers = [...(guess ? guessAnswers(guess, reading) : []), ...comments];
    return { file, line, ...(position && { comment: position }), canStop, answers };
  });
}
