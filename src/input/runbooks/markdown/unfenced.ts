/** Commands that stand on lines of their own in a paragraph, without a fence or backticks. */
import { splitBefore } from '../../../model/collections.js';
import { startsCommand } from '../commands/programs.js';
import type { Block } from './blocks.js';
import { type Excerpt, slice, spanOf, textOf } from './session.js';
import { hasPrompt, isCommand, OUTPUT } from './transcript.js';
import { says, sourceOf } from './words/words.js';

/** Assignments, scripts, and programs with an operand that no sentence has. */
const SHELL_START = /^(?:(?:export )?[A-Z][A-Z\d_]*=\S|(?:[\w.-]*\/)+[\w.-]+\.sh(?!\S)|[a-z]+ (?:-\w|\d+$|\S*\/\S*$))/;
const PROSE = new RegExp(String.raw`${sourceOf('functionWord')}|[a-z][.:]$|[\x60→]|\p{Script=Han}`, 'u');

function startsLikeCommand(written: string): boolean {
  const text = written.replace(/^\$ /, '');
  return (SHELL_START.test(text) && (isCommand(text) || text.includes('.sh'))) || startsCommand(/^(\S+) [^\s:]/.exec(text)?.[1] ?? '');
}

/** Quoted text, placeholders and comments may hold any words. */
const withoutQuotes = (text: string): string => text.slice(0, 2_000).replaceAll(/"[^"]*"|'[^']*'|<[^<>]*>| #.*/g, '_');
const isCommandLine = (text: string): boolean => startsLikeCommand(text) && !PROSE.test(withoutQuotes(text).trimEnd());

/** Without what stands before a command: a checkbox or the prompt of root. */
const linesOf = (block: Block): Excerpt[] =>
  [...block.text.matchAll(/^[ \t>]*(?:\[.\] +)?(?:# +(?=[a-z]))?(.*?)\r?$/dgm)].map(({ indices }) => slice(block, ...indices![1]!));

/** A backslash at the end of a line continues a command, or else is a Markdown line break. */
const continues = (line: Excerpt, next: Excerpt | undefined): boolean =>
  next !== undefined &&
  /(?:\\|&&|\|)\s*$/.test(line.text) &&
  (/(?:&&|\|)\s*\\?\s*$/.test(line.text) || /^(?:[-|&"'$]|\S+(?: \\)?\s*$|\S+ -)/.test(next.text));

function split(block: Block): Block[] {
  const lines = linesOf(block);
  const runs: { isCode: boolean; lines: Excerpt[] }[] = [];
  let isContinued = false;
  for (const [index, line] of lines.entries()) {
    const isCode: boolean = isContinued || isCommandLine(line.text);
    isContinued = isCode && continues(line, lines[index + 1]);
    if (runs.at(-1)?.isCode !== isCode) runs.push({ isCode, lines: [] });
    runs.at(-1)!.lines.push(isCode && !isContinued ? { ...line, text: line.text.replace(/\\\s*$|^\$ /, '') } : line);
  }
  if (!runs.some(({ isCode }) => isCode)) return [block];
  return runs.map(({ isCode, lines: own }) => {
    const excerpt = slice(block, own[0]!.at.start - block.at.start, own.at(-1)!.at.end - block.at.start);
    return isCode ? { ...block, ...excerpt, kind: 'code', language: 'sh', lines: own } : { ...block, ...excerpt };
  });
}

const isSentence = ({ text }: Excerpt): boolean =>
  (!isCommand(text) || /^[\w ,-]+ the [\w ,.-]+$/.test(text)) &&
  !OUTPUT.test(text) &&
  !/^[#\s]|^(?:- )?[\w.]+:/.test(text) &&
  (PROSE.test(text) || /^[A-Z][a-z]+ \S/.test(text));

/** Markdown takes any indented text for code. Its lines that are sentences become paragraphs. */
function splitIndented(block: Block, above: Block | undefined): Block[] {
  const { lines, text } = block;
  const isOutput = lines.some(hasPrompt) || text.includes('<<') || says(above?.text.slice(-100) ?? '', 'sample');
  if (!/^\s/.test(text) || isOutput || !lines.some(isSentence)) return [block];
  const runs = splitBefore(lines, (line, previous) => isSentence(line) || isSentence(previous));
  return runs.map((own) =>
    isSentence(own[0]!)
      ? { ...block, ...own[0], kind: 'paragraph', lines: [], isPlain: true }
      : { ...block, at: spanOf(own), text: textOf(own), lines: own },
  );
}

/** Such commands become code blocks. A paragraph with inline code may wrap inside it, and stays whole. */
export const withUnfencedCommands = (blocks: readonly Block[]): Block[] =>
  blocks.flatMap((block, index) => {
    if (block.kind === 'code') return splitIndented(block, blocks[index - 1]);
    return block.kind === 'paragraph' && !/`|<!--/.test(block.text) ? split(block) : block;
  });
