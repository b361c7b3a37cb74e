/** The pieces of a document that have a label: sections, paragraphs with their code, and the lines below a comment. */
import { splitBefore, upTo } from '../../../model/collections.js';
import { memoize } from '../../../model/memoize.js';
import { parseShell } from '../../../source/shell.js';
import type { Block } from './blocks.js';
import { inEnglish } from './languages.js';
import { isRollback, isTitled } from './prose/vocabulary.js';
import { type Sentence, sentencesOf } from './sentences.js';
import { type Excerpt, textOf } from './session.js';
import { headOf, isComment, isDisruptiveLine } from './transcript.js';

export interface Passage<Part extends Excerpt = Excerpt> {
  readonly label: Part;
  /** With the label, and all subsections. */
  readonly parts: readonly Part[];
  readonly commands: readonly Excerpt[];
}

/** A heading or label without its markup, as `--var` matches it. */
export const titleOf = ({ text }: Excerpt): string =>
  text
    .split('\n', 1)[0]!
    .replaceAll(/[*`"]/g, '')
    .replace(/^[#\s]+/, '')
    .trim();

export const hasTitle = (excerpt: Excerpt, wanted: string): boolean =>
  [excerpt.text, titleOf(excerpt)].some((text) => text.toLowerCase().includes(wanted.toLowerCase()));

/** The lines of a code block, or the inline commands of a paragraph. */
export const commandsIn = (block: Block): readonly Excerpt[] =>
  block.kind === 'paragraph' ? sentencesOf(block).flatMap(({ commands }) => commands) : block.lines;

const passageOf = (parts: readonly Block[]): Passage<Block> => ({ label: parts[0]!, parts, commands: parts.flatMap(commandsIn) });

/** Each list holds the sections directly below one heading. */
export const sectionsOf = memoize((blocks: readonly Block[]): Passage<Block>[][] => {
  let level = Infinity;
  const headings = new Set(blocks.filter((block) => block.kind === 'heading' && block.level === (level = Math.min(level, block.level))));
  const sections = splitBefore(blocks, (block) => headings.has(block)).filter(([first]) => headings.has(first!));
  return [sections.map(passageOf), ...sections.flatMap((section) => sectionsOf(section.slice(1)))];
});

/** The blocks of the sections whose headings pass a test. */
export const blocksUnder = (blocks: readonly Block[], test: (heading: Block) => boolean): ReadonlySet<Block> =>
  new Set(sectionsOf(blocks).flatMap((siblings) => siblings.flatMap(({ label, parts }) => (test(label) ? parts : []))));

export const isFailureHandling = (title: string): boolean => isRollback(inEnglish(title)) || isTitled(title, 'symptom');

/** The blocks that are not in a section for rollback or troubleshooting. */
export const outsideRollback = memoize((blocks: readonly Block[]): readonly Block[] => {
  const inside = blocksUnder(blocks, (heading) => heading !== blocks[0] && isFailureHandling(titleOf(heading)));
  return blocks.filter((block) => !inside.has(block));
});

/** The paragraphs below each heading, each with the code that it introduces, and also with the lists that follow it if so wished. */
export const leadIns = (blocks: readonly Block[], withLists: boolean): Passage[][] =>
  splitBefore(blocks, ({ kind }) => kind === 'heading').map((section) =>
    splitBefore(section, ({ kind, items }) => kind !== 'code' && !(withLists && items.length > 0)).map(passageOf),
  );

/** A passage of code ends at a comment or an empty line. One that is a part of a loop or condition cannot be left out. */
export const commented = memoize(({ lines, text, at }: Block): Passage[] => {
  const followsGap = (line: Excerpt, previous: Excerpt): boolean =>
    /\n[^]*\n/.test(text.slice(previous.at.end - at.start, line.at.start - at.start));
  return splitBefore(lines, (line, previous) => (isComment(line) && !isComment(previous)) || followsGap(line, previous)).map((parts) => {
    const commands = parts.filter((line) => !isComment(line));
    return { label: parts[0]!, parts, commands: parseShell(textOf(commands).replaceAll(/[<>]/g, '')).problems.length > 0 ? [] : commands };
  });
});

/** How many blocks around a sentence are searched for its details and its heading. */
export const LOOKAHEAD = 100;

/** A sentence that stands for a code block. */
export const isCommandLine = ({ words, commands }: Sentence): boolean => commands.length > 0 && /^\W*$/.test(words);

/** The blocks that a heading or paragraph introduces. */
export function introducedBy(blocks: readonly Block[], index: number): Block[] {
  const { kind, level, items, text } = blocks[index]!;
  const belongs = (next: Block): boolean => {
    if (kind === 'heading') return next.kind !== 'heading' || next.level > level;
    if (isLabel(blocks[index]!)) return next.kind !== 'heading' && !isLabel(next);
    if (next.items.length > items.length) return items.length > 0 ? next.items.includes(items.at(-1)!) : /[:：*]$/.test(text.trim());
    const isDetail =
      ['code', 'table', 'comment'].includes(next.kind) ||
      (next.kind === 'paragraph' && next.items.length === 0 && sentencesOf(next).slice(0, 2).every(isCommandLine));
    return isDetail && (next.items.length === 0 || next.items.at(-1) === items.at(-1));
  };
  return upTo(blocks.slice(index + 1, index + LOOKAHEAD), (next) => !belongs(next));
}

/** People use a bold line or one such as "Step 2: Drain the node" as a heading. */
const isLabel = ({ kind, items, text }: Block): boolean =>
  kind === 'paragraph' && items.length === 0 && /^(?:\*\*[^*\n]+\*\*|step ?\d+\W[^.`\n]{1,80})$/i.test(text.trim());

const ACTION = /\b(?:drain|reboot|restart|shutdown|poweroff|upgrade|delete|reset|stop|scale)\b/g;
/** A disruptive command without such a word stands for its program. */
const actionsIn = (lines: readonly Excerpt[]): string[] =>
  lines.filter(isDisruptiveLine).flatMap(({ text }) => text.match(ACTION) ?? headOf(text).split(' ', 1));

/** Whether some commands do all that others do. */
export function covers(commands: readonly Excerpt[], others: readonly Excerpt[]): boolean {
  const actions = new Set(actionsIn(commands));
  return actionsIn(others).every((action) => actions.has(action));
}
