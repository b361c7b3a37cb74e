/** Records the text that may ask for work, so that the accounting can compare it with the steps. */
import { upTo } from '../../../../model/collections.js';
import { memoize } from '../../../../model/memoize.js';
import { leavesOf } from '../../groups.js';
import { overlaps } from '../../readings/guesses.js';
import type { FileSpan, RunbookStep } from '../../runbook.js';
import type { Block } from '../blocks.js';
import { typedIn } from '../code.js';
import type { Frame } from '../outline.js';
import { ordersIn, type SentenceClauses, startsWithVerb } from '../prose/orders.js';
import { commandsIn } from '../sections.js';
import { type Sentence, sentenceOf, sentencesOf } from '../sentences.js';
import { type Excerpt, type Session, spanOf, spendOnPhrase } from '../session.js';
import { acts } from '../surroundings.js';
import { isComment } from '../transcript.js';
import { says } from '../words/words.js';

export interface Request extends SentenceClauses {
  readonly sentence: Sentence;
  /** The sentence, and the data that it introduces. */
  readonly at: FileSpan;
  /** The commands in and below it. */
  readonly commands: readonly Excerpt[];
  /** Its last order stands for those commands, or for a list of further steps. */
  readonly introduces: boolean;
  /** It stands among remarks, or in an overview of all commands. */
  readonly isSummary: boolean;
  /** The nodes of the enclosing heading or lead-in. */
  readonly scope: readonly string[];
}

export interface DataBlock {
  readonly block: FileSpan;
  /** The block with the sentence before it. */
  readonly at: FileSpan;
}

/** The names that fences give to what a program prints, and to drawings. */
const SHOWN = /^(?:|text|txt|plain(?:text)?|none|console|terminal|out(?:put)?|logs?|mermaid|plantuml|dot)$/;

/** The title of another document. */
const LINK = /^\[[^\]]*\]\([^()]*\)\W*$/;

const isData = (block: Block): boolean => block.kind === 'code' && typedIn(block).length === 0;
const commandsOf = (block: Block): readonly Excerpt[] => (block.kind === 'code' ? typedIn(block) : commandsIn(block));

const sentencesIn = (block: Block): readonly Sentence[] =>
  block.kind === 'table' ? block.rows.slice(1).flatMap(({ cells }) => cells.map((cell) => sentenceOf(cell))) : sentencesOf(block);

/** A list of names holds no step, and neither does a command that changes nothing. */
const holdsStep = memoize((block: Block): boolean => {
  if (block.kind === 'comment' || commandsOf(block).some(({ text }) => acts(text) || text.includes('premortem:'))) return true;
  return block.kind === 'paragraph' && sentencesOf(block).some(({ words }) => startsWithVerb(words));
});

/** `introduced`: the blocks that a heading or paragraph introduces. */
export function noteRequests(session: Session, block: Block, introduced: readonly Block[], frame: Frame, isSummary: boolean): void {
  const isTitle = block.kind !== 'paragraph';
  const sentences = sentencesIn(block).filter(({ text }) => !LINK.test(text));
  for (const sentence of sentences) spendOnPhrase(session, sentence);
  const clauses = sentences.map(({ words }) => ordersIn(words, session.inventory, isTitle));
  const last = clauses.findLastIndex(({ orders }) => orders.length > 0);
  const below = introduced.flatMap(commandsOf);
  const data = isTitle ? [] : upTo(introduced, (other) => !isData(other));
  // Commands that change nothing stand only for the words right before them.
  const endsWithOrder = last === clauses.length - 1 && clauses[last]?.orders.at(-1) === clauses[last]?.permitted.at(-1);
  const isDetailed = data.length === 0 && (introduced.some(holdsStep) || (below.length > 0 && endsWithOrder));
  for (const [index, sentence] of sentences.entries()) {
    const next = sentences[index + 1]?.commands ?? [];
    session.requests.push({
      ...clauses[index]!,
      sentence,
      at: index === last ? spanOf([sentence, ...data]) : sentence.at,
      commands: [...sentence.commands, ...next, ...below],
      introduces: index === last && (isDetailed || next.length > 0),
      isSummary,
      scope: frame.scope?.nodes ?? [],
    });
  }
}

/** As in "Stop the control plane" above commands that stop nothing, and in "Make sure that etcd is stopped". */
function asksForStop({ orders, permitted, commands }: Request): boolean {
  const isAsked = orders.some((order) => says(order, 'stop')) || permitted.some((clause) => /\bstopped\b/i.test(clause));
  return isAsked && !commands.some(({ text }) => says(text, 'stop'));
}

/** The sentences that ask for something, and for which no command or step stands. */
export function ordersWithoutSteps(requests: readonly Request[], steps: readonly RunbookStep[]): FileSpan[] {
  const written = leavesOf(steps);
  const open = requests.filter((request) => request.orders.length > Number(request.introduces) || asksForStop(request));
  return open.map(({ sentence }) => sentence.at).filter((sentence) => !written.some(({ at }) => overlaps(at, sentence)));
}

/** Records the comments below the last command of a block, since no command stands for them. */
export function noteLastComments(session: Session, block: Block, frame: Frame): void {
  const lastCommand = typedIn(block).at(-1);
  const comments = lastCommand ? block.lines.filter((line) => line.at.start > lastCommand.at.end && isComment(line)) : [];
  for (const sentence of comments.map((line) => sentenceOf(line))) {
    spendOnPhrase(session, sentence);
    const clauses = ordersIn(sentence.words, session.inventory, true);
    const scope = frame.scope?.nodes ?? [];
    session.requests.push({ ...clauses, sentence, at: sentence.at, commands: [], introduces: false, isSummary: false, scope });
  }
}

/** Records a block that is neither commands nor output, since it may be the new content of a file or an object. */
export function noteData(session: Session, block: Block, previous: Block | undefined): void {
  const leadIn = previous?.kind === 'paragraph' ? sentencesOf(previous).at(-1) : undefined;
  const words = leadIn?.words ?? '';
  const query = previous?.kind === 'code' ? typedIn(previous).at(-1) : undefined;
  const isPrinted = query !== undefined && !acts(query.text);
  const isChecked = says(words.split(' ', 2).join(' '), 'check', 'wait');
  const file = /(?<![\w/:.])\/\w[\w.-]*(?:\/[\w.-]*\w)+/.exec(leadIn?.text ?? '')?.[0];
  const hasOnlySettings = typedIn(block).every(({ text }) => /^\s*(?:export )?\w+=/.test(text));
  const isContent = file !== undefined && hasOnlySettings && !block.text.includes(file);
  const mayBeEdit = isContent || (isData(block) && (!SHOWN.test(block.language) || says(words, 'obligation')));
  if (mayBeEdit && !isPrinted && !isChecked && block.lines.length > 0)
    session.data.push({ block: block.at, at: spanOf(leadIn ? [leadIn, block] : [block]) });
}
