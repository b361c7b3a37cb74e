/** What stands around a sentence: the commands that it introduces, and the part of the document that it is in. */
import { upTo } from '../../../model/collections.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { lazyRegex } from '../../../model/regex.js';
import { fromPlatforms } from '../../../kubernetes/platforms/names.js';
import { isReadOnlyCommand } from '../commands/steps.js';
import type { Block } from './blocks.js';
import { kindsNamed } from './disruptions.js';
import type { Frame } from './outline.js';
import { changesCluster, clausesOf } from './prose/clauses.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { commandsIn, introducedBy, LOOKAHEAD, outsideRollback } from './sections.js';
import { type Sentence, sentencesOf } from './sentences.js';
import { type Excerpt, textOf } from './session.js';
import { isCommand, isComment, isDisruptiveLine, joinContinued, PROMPT, splitTranscript } from './transcript.js';
import { says } from './words/words.js';

export interface Survey {
  /** All commands outside rollback sections. */
  readonly code: string;
  /** The document runs a command that stands for several steps, such as a playbook. */
  readonly delegates: boolean;
  /** The index of the heading above the first command that changes something, in a code block or a numbered list. */
  readonly procedure: number;
  readonly detailsOf: (block: Block) => string;
}

export interface Surroundings extends Survey {
  readonly kind: 'title' | 'heading' | 'item' | 'paragraph';
  /** It belongs to an overview, to notes, or to the introduction or prerequisites. */
  readonly isSummary: boolean;
  /** The commands or nested steps that the sentence introduces. */
  readonly details: string;
  /** The blocks that hold the details. */
  readonly introduced?: readonly Block[];
  /** Whether the rest of its section has work. */
  readonly precedesWork?: () => boolean;
  /** The offset at which the details end. */
  readonly end: number | undefined;
}

/** Introduces a list of effects, as in "The node will:". */
const EFFECTS = /^\W*(?!you|we)(?:\S+ ){1,4}(?:will|does|should)(?: \w+)?\W*:\W*$/i;
/** A disruption that is only referred to, and so does not stand in for the instruction above it. */
const REFERENCE =
  /\b(?:the|an?|after|before|during|not|never|last|grep)\s(?:reboot|restart|drain|shutdown)|\b(?:reboot|restart|drain)(?:-required|ed|ing|s)\b|^[ \t]*echo [^;&|\n]*/gim;

const codeOf = memoize(({ lines }: Block): string => {
  const typed = splitTranscript(lines, true).typed.flatMap((group) => group.lines);
  return textOf(typed.filter((line) => !isComment(line) || /premortem|# reboot$/.test(line.text)));
});

/** Text stands in for an instruction only through its own instructions and commands. */
function detailsOf(block: Block, inventory: Inventory): string {
  const isOwn = ({ words, commands }: Sentence): boolean =>
    commands.length > 0 || !DISRUPTION.test(words) || clausesOf(words, inventory).some(changesCluster);
  const text = block.kind === 'paragraph' && !block.text.includes('premortem:') ? textOf(sentencesOf(block).filter(isOwn)) : block.text;
  return (block.kind === 'code' ? codeOf(block) : text).replaceAll(REFERENCE, '_');
}

/** Such a command is either simulated or reported, so that a description of it adds nothing. */
export const runsProcedure = (line: Excerpt): boolean =>
  /^[^#]*\bansible-playbook /.test(line.text) || (/^[^#]*\.sh\b|^\W*(?:make|just|task) /.test(line.text) && isDisruptiveLine(line));
const doesSeveralStepsPattern = lazyRegex`\b${() => fromPlatforms(({ rolloutCommand }) => rolloutCommand)}`;

/** Whether a line is a command that changes something. */
export function acts(line: string): boolean {
  const command = line.replace(PROMPT, '').replaceAll(/[<>](?=\w)|(?<=\w)>/g, '');
  return (
    isDisruptiveLine({ text: line }) || (isCommand(command) && !isReadOnlyCommand(command) && !/^\s*(?:export )?\w+=\S*\s*$/.test(command))
  );
}

/** Whether commands do the work of a runbook. Queries and those of a rollback do not count. */
export const hasCommands = (blocks: readonly Block[]): boolean =>
  outsideRollback(blocks).some((block) => joinContinued(commandsIn(block)).some(({ text }) => acts(text)));

export function surveyOf(blocks: readonly Block[], inventory: Inventory): Survey {
  const steps = outsideRollback(blocks);
  const lines = steps.flatMap((block) => block.lines);
  const isStep = (block: Block): boolean =>
    (block.kind === 'code' || block.items.at(-1)?.number !== undefined) &&
    commandsIn(block).some((line) => acts(line.text) || runsProcedure(line));
  const firstStep = blocks.findIndex(isStep);
  return {
    code: steps.map((block) => (block.kind === 'code' ? codeOf(block) : textOf(commandsIn(block)))).join('\n'),
    detailsOf: memoize((block: Block) => detailsOf(block, inventory)),
    delegates: lines.some(runsProcedure) || doesSeveralStepsPattern().test(textOf(lines).replaceAll(/#.*|\\\n/g, '')),
    procedure: blocks.findLastIndex(({ kind }, index) => kind === 'heading' && index < firstStep),
  };
}

/** Whether a list has no commands, and its disruptions are those of the code after it in its section. */
function isOutline(above: readonly Block[], below: readonly Block[]): boolean {
  const list = [above.toReversed(), below].flatMap((side) => upTo(side, ({ items }) => items.length === 0));
  const code = kindsNamed(textOf(upTo(below, ({ kind }) => kind === 'heading').flatMap(({ lines }) => lines)));
  return !textOf(list).includes('`') && kindsNamed(textOf(list)).filter((kind) => code.includes(kind)).length > 1;
}

const hasWork = (block: Block): boolean =>
  commandsIn(block).some(({ text }) => acts(text)) || (block.items.length > 0 && DISRUPTION.test(block.text));

/** `omits`: whether a block is left out, as sample output is. */
export function surroundingsOf(
  blocks: readonly Block[],
  index: number,
  survey: Survey,
  frame: Frame,
  omits: (block: Block) => boolean,
): Surroundings {
  const block = blocks[index]!;
  const item = block.items.at(-1);
  const [above, below] = [blocks.slice(Math.max(0, index - LOOKAHEAD), index), blocks.slice(index, index + LOOKAHEAD)];
  const sameItem = below.filter((next) => next.kind === 'code' && next.items.includes(item!));
  const introduced = [...new Set([...introducedBy(blocks, index), ...sameItem])].filter((other) => !omits(other));
  const rest = upTo(below.slice(1), (next) => next.kind === 'heading' && next.level <= frame.level);
  const precedesWork = (): boolean => rest.some(hasWork);
  const common = {
    ...survey,
    introduced,
    precedesWork,
    details: introduced.map(survey.detailsOf).join('\n'),
    end: introduced.at(-1)?.at.end,
  };
  if (block.kind === 'heading') return { ...common, kind: index === 0 ? 'title' : 'heading', isSummary: frame.role !== undefined };
  const heading = above.findLast((other) => other.kind === 'heading');
  const leadIn = (item && above.findLast((other) => other.items.length === 0)?.text) ?? /^\W*\w+\W{0,3}:/.exec(block.text)?.[0] ?? '';
  const isPreface = index < survey.procedure && !frame.scope?.at.end;
  const isOverview =
    says(`${heading?.text} ${leadIn}`, 'overview') || EFFECTS.test(leadIn) || (item !== undefined && isOutline(above, below));
  return { ...common, kind: item ? 'item' : 'paragraph', isSummary: frame.role !== undefined || isPreface || isOverview };
}
