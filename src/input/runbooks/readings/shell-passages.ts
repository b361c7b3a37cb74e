/** The shell text around a line of a runbook. */
import { memoizeRecent } from '../../../model/memoize.js';
import { simpleCommands } from '../../../source/shell.js';
import type { Excerpt } from '../markdown/session.js';
import { splitTranscript } from '../markdown/transcript.js';
import { parseCommand } from '../commands/parse.js';
import { isShellFile } from '../shell/calls.js';

export interface Passage {
  /** Whatever is no command is blanked, so that its offsets differ from those of the file only by `start`. */
  readonly text: string;
  readonly start: number;
  /** `transcript`: its commands follow prompts. `cell`: it is a command in a table. */
  readonly kind: 'script' | 'block' | 'transcript' | 'cell';
}

const FENCE = /^\s*(?:```|~~~)/;
/** As `<node>`, which the shell would read as redirections. */
const PLACEHOLDER = /(?<!<)<[\w][\w .-]*>/g;
const CELL = /(?:\\\||[^|])+/g;
const CODE_SPAN = /(?<=`)[^`]+(?=`)/g;

const withoutPlaceholders = (text: string): string => text.replaceAll(PLACEHOLDER, (name) => '_'.repeat(name.length));
const withoutReturn = (text: string): string => text.replace(/\r$/, '');

const linesOf = memoizeRecent((text): Excerpt[] =>
  [...text.matchAll(/(?<=^|\n)[^\n]*/g)].map(({ index: start, 0: line }) => ({
    text: withoutReturn(line),
    at: { file: '', start, end: start + withoutReturn(line).length },
  })),
);

function fencedPassage(text: string, block: readonly Excerpt[]): Passage {
  const { start } = block[0]!.at;
  const commands = splitTranscript(block, true).typed.flatMap(({ lines }) => lines);
  let shell = text.slice(start, block.at(-1)!.at.end).replaceAll(/[^\r\n]/g, ' ');
  for (const { text: command, at } of commands)
    shell = shell.slice(0, at.start - start) + withoutPlaceholders(command) + shell.slice(at.end - start);
  const lineStarts = new Set(block.map(({ at }) => at.start));
  const hasPrompts = commands.some(({ at }) => !lineStarts.has(at.start));
  return { text: shell, start, kind: hasPrompts ? 'transcript' : 'block' };
}

/** The last code span of a cell, or else all of it. A comment in an earlier span could swallow the later ones. */
function passagesOfCell(cell: string, start: number): Passage[] {
  const spans = [...cell.matchAll(CODE_SPAN)].filter((_, index) => index % 2 === 0);
  const parts = spans.length > 0 ? spans.slice(-1).map(({ index, 0: text }) => ({ index, text })) : [{ index: 0, text: cell }];
  return parts.map(({ index, text }) => {
    const command = withoutPlaceholders(text)
      .replaceAll('\\|', ' |')
      .replace(/^\s*\$ /, (prompt) => ' '.repeat(prompt.length));
    return { text: command.trimEnd(), start: start + index, kind: 'cell' };
  });
}

/** Any word looks like an unknown program, so the cell is found by the programs that the row runs. */
function passageInRow({ text, at }: Excerpt, programs: readonly string[]): Passage | undefined {
  const all = [...text.matchAll(CELL)].flatMap(({ index, 0: cell }) => passagesOfCell(cell, at.start + index));
  const isAsked = ({ text: command }: Passage): boolean =>
    simpleCommands(command).length > 0 && parseCommand(command).calls.some(({ program }) => programs.includes(program));
  const [only, ...others] = all.filter(isAsked);
  return others.length === 0 ? only : undefined;
}

function markdownPassage(text: string, index: number, programs: readonly string[]): Passage | undefined {
  const lines = linesOf(text);
  const line = lines[index];
  const fences = [...lines.keys()].filter((number) => FENCE.test(lines[number]!.text));
  const count = fences.filter((number) => number < index).length;
  if (!line || fences.includes(index)) return undefined;
  if (count % 2 === 1) return fencedPassage(text, lines.slice(fences[count - 1]! + 1, fences[count]));
  return /^\s*\|/.test(line.text) ? passageInRow(line, programs) : undefined;
}

/** `programs` are the unknown programs that the line runs. */
export function passageAt(file: string, text: string, line: number, programs: readonly string[]): Passage | undefined {
  if (/\.(?:md|markdown)$/i.test(file)) return markdownPassage(text, line - 1, programs);
  return isShellFile(file, text) ? { text, start: 0, kind: 'script' } : undefined;
}
