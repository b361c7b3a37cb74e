/** What stands around a sentence: the commands that it introduces, and the part of the document that it is in. */
import { regex } from '../../model/regex.js';
import { fromPlatforms } from '../../platforms/names.js';
import type { Block } from './blocks.js';
import type { Surroundings } from './intent.js';
import type { Frame } from './outline.js';
import { commandsIn, outsideRollback } from './sections.js';
import { directiveIn, type Sentence, sentencesOf } from './sentences.js';
import type { Excerpt } from './session.js';
import { isComment, isDisruptiveLine, splitTranscript, textOf } from './transcript.js';
import { says } from './words/words.js';
import { memoize } from '../../model/memoize.js';
import type { Inventory } from '../../model/inventory.js';
import { changesCluster, clausesOf } from './prose/clauses.js';
import { DISRUPTION } from './prose/vocabulary.js';
import { upTo } from './lists.js';

/** Introduces a list of effects, as in "The node will:" and "What happens:". */
const EFFECTS =
  /^\W*(?!you|we)(?:\S+ ){1,4}(?:will|does|should)(?: \w+)?\W*:\W*$|^\W*(?:what (?:\S+ ){0,2}(?:happens|does)|expected)|looks like:/i;
/** How many blocks around a sentence are searched for its details and its heading. */
export const LOOKAHEAD = 100;

const codeOf = memoize(({ kind, lines, text }: Block): string => {
  if (kind !== 'code') return (text.match(/`[^`]+`/g) ?? []).join('\n');
  const { typed } = splitTranscript(lines, true);
  return textOf(typed.flatMap((group) => group.lines).filter((line) => !isComment(line) || /premortem|# reboot$/.test(line.text)));
});

const isCommandLine = ({ words }: Sentence): boolean => /^\W*$/.test(words);
/** A paragraph that stands for a code block. */
function onlyCommands(block: Block): boolean {
  if (block.kind !== 'paragraph' || block.items.length > 0) return false;
  const sentences = sentencesOf(block);
  return sentences.slice(0, 2).every(isCommandLine) && sentences.some(({ commands }) => commands.length > 0);
}

/** A sentence introduces the next one if that is only a command. */
export const withCommands = (around: Surroundings, next: Sentence | undefined): Surroundings =>
  next && next.commands.length > 0 && isCommandLine(next) ? { ...around, details: `${textOf(next.commands)}\n${around.details}` } : around;

/** The blocks that a heading or paragraph introduces. */
export function introducedBy(blocks: readonly Block[], index: number): Block[] {
  const { kind, level, items, text } = blocks[index]!;
  const belongs = (next: Block): boolean => {
    if (kind === 'heading') return next.kind !== 'heading' || next.level > level;
    if (next.items.length > items.length) return items.length > 0 ? next.items.includes(items.at(-1)!) : /[:：*]$/.test(text.trim());
    const isDetail = ['code', 'table', 'comment'].includes(next.kind) || onlyCommands(next);
    return isDetail && (next.items.length === 0 || next.items.at(-1) === items.at(-1));
  };
  return upTo(blocks.slice(index + 1, index + LOOKAHEAD), (next) => !belongs(next));
}

/** A disruption that is only referred to, and so does not stand in for the instruction above it. */
const REFERENCE =
  /\b(?:the|an?|after|before|during|not|never|last|grep)\s(?:reboot|restart|drain|shutdown)|\b(?:reboot|restart|drain)(?:-required|ed|ing|s)\b|^[ \t]*echo [^;&|\n]*/gim;

function detailsOf(block: Block, inventory: Inventory): string {
  if (block.kind === 'comment') return directiveIn(block)?.text ?? '';
  // Text stands in for an instruction only through its own instructions and commands.
  const isOwn = ({ words, commands }: Sentence): boolean =>
    commands.length > 0 || !DISRUPTION.test(words) || clausesOf(words, inventory).some(changesCluster);
  const text = block.kind === 'paragraph' && !block.text.includes('premortem:') ? textOf(sentencesOf(block).filter(isOwn)) : block.text;
  return (block.kind === 'code' ? codeOf(block) : text).replaceAll(REFERENCE, '_');
}

/** Such a command is either simulated or reported, so that a description of it adds nothing. */
export const runsProcedure = (line: Excerpt): boolean =>
  /^[^#]*\bansible-playbook /.test(line.text) || (/^[^#]*\.sh\b|^\W*(?:make|just|task) /.test(line.text) && isDisruptiveLine(line));
const DOES_SEVERAL_STEPS = regex`\b${fromPlatforms(({ rolloutCommand }) => rolloutCommand)}`;

export interface Survey {
  /** All commands outside rollback sections. */
  readonly code: string;
  /** The lines of the code blocks among them. */
  readonly lines: readonly Excerpt[];
  readonly delegates: boolean;
  readonly detailsOf: (block: Block) => string;
  /** The index of the heading above the first disruptive command in a code block or a numbered list. */
  readonly procedure: number;
}

export function surveyOf(blocks: readonly Block[], inventory: Inventory): Survey {
  const steps = outsideRollback(blocks);
  const lines = steps.flatMap((block) => block.lines);
  const isStep = (block: Block): boolean =>
    (block.kind === 'code' || block.items.at(-1)?.number !== undefined) &&
    commandsIn(block).some((line) => isDisruptiveLine(line) || runsProcedure(line));
  const firstStep = blocks.findIndex(isStep);
  return {
    code: steps.map(codeOf).join('\n').replaceAll(REFERENCE, '_'),
    lines,
    detailsOf: memoize((block: Block) => detailsOf(block, inventory)),
    delegates: lines.some(runsProcedure) || DOES_SEVERAL_STEPS.test(textOf(lines).replaceAll(/#.*|\\\n/g, '')),
    procedure: blocks.findLastIndex(({ kind }, index) => kind === 'heading' && index < firstStep),
  };
}

const DRAIN = /\bdrain/i;
const ACTIONS = [DRAIN, /\breboot/i, /\brestart/i, /\buncordon/i, /\bshut ?down|power ?off/i];

/** Whether a list has no commands, and its actions are those of the code after it: in its section, or else in the whole procedure. */
function isOutline(blocks: readonly Block[], index: number, { lines, procedure }: Survey, { scope }: Frame): boolean {
  const isItem = ({ items }: Block): boolean => items.length > 0;
  const before = blocks.slice(Math.max(0, index - LOOKAHEAD), index);
  const rest = blocks.slice(index, index + LOOKAHEAD);
  const end = rest.findIndex((block) => !isItem(block));
  if (end < 0) return false;
  const list = [...before.slice(before.findLastIndex((block) => !isItem(block)) + 1), ...rest.slice(0, end)];
  if (list.some(({ kind, text }) => kind !== 'paragraph' || text.includes('`'))) return false;
  const isAboveProcedure = index < procedure && !scope?.at.end;
  const code = textOf(isAboveProcedure ? lines : upTo(rest.slice(end), ({ kind }) => kind === 'heading').flatMap((block) => block.lines));
  const shared = ACTIONS.filter((action) => action.test(code) && list.some(({ text }) => action.test(text)));
  return shared.length > 1 || (isAboveProcedure && shared.includes(DRAIN));
}

/** Whether a block is left out, as sample output is. */
type Omits = (block: Block) => boolean;

export function surroundingsOf(blocks: readonly Block[], index: number, survey: Survey, frame: Frame, omits: Omits): Surroundings {
  const { code, delegates, procedure } = survey;
  const { role } = frame;
  const block = blocks[index]!;
  const item = block.items.at(-1);
  const sameItem = blocks.slice(index + 1, index + LOOKAHEAD).filter((next) => next.kind === 'code' && next.items.includes(item!));
  const introduced = [...new Set([...introducedBy(blocks, index), ...sameItem])].filter((other) => !omits(other));
  const common = { details: introduced.map(survey.detailsOf).join('\n'), code, delegates, end: introduced.at(-1)?.at.end };
  if (block.kind === 'heading') return { ...common, kind: index === 0 ? 'title' : 'heading', isRemark: role !== undefined };
  const preceding = blocks.slice(Math.max(0, index - LOOKAHEAD), index);
  const heading = preceding.findLast((other) => other.kind === 'heading');
  const leadIn = item && preceding.findLast((other) => other.items.length === 0);
  const isOverview =
    role === 'explanation' ||
    (item !== undefined && isOutline(blocks, index, survey, frame)) ||
    says(`${heading?.text} ${leadIn?.text}`, 'overview') ||
    says(/^\W*(\w+)\W{0,3}:/.exec(block.text)?.[1] ?? '', 'overview') ||
    EFFECTS.test(leadIn?.text ?? '');
  const isPreface = index < procedure && (heading === blocks[0] || !heading ? !item : says(heading.text, 'preface'));
  return { ...common, kind: isOverview ? 'overview' : item ? 'item' : 'paragraph', isRemark: role === 'remarks' || isPreface };
}
