/** The pieces of a document that have a label: sections, paragraphs with their code, and the lines below a comment. */
import { memoize } from '../../model/memoize.js';
import { parseShell } from '../../source/shell.js';
import type { Block } from './blocks.js';
import { commandsIn } from './sections.js';
import type { Excerpt } from './session.js';
import { isComment, textOf } from './transcript.js';
import { splitBefore } from './lists.js';

export interface Passage {
  readonly label: Excerpt;
  readonly parts: readonly Excerpt[];
  readonly commands: readonly Excerpt[];
}

export const passageOf = (blocks: readonly Block[]): Passage => ({
  label: blocks[0]!,
  parts: blocks,
  commands: blocks.flatMap(commandsIn),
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
