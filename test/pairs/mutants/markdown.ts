/** The steps of a Markdown runbook: the lines of its fenced blocks. */
import tokenize from '../../../src/input/runbooks/markdown/micromark.js';
import type { Span } from '../../../src/source/source.js';
import { effectsOfScript } from './effects.js';
import type { Edit, Step } from './steps.js';

const LINE = /(?<=^[ \t]*)\S(?:\\\r?\n|[^\r\n])*/gm;
const PROMPT = /^(?:\$|\[?[\w.-]+@[^$#]*[$#]) +/;
/** A reader would still uncordon the node if a sentence or a comment said so. */
const ASKS_FOR_UNCORDON = /^.*(?:un-?cordon|\bschedulable|back online|(?:enable|resume|allow) scheduling).*$/gim;

function nodeOf(command: string): string {
  const words = /\b(?:drain|uncordon) (.*)/s.exec(command)?.[1].split(/[\s\\]+/);
  return words?.find((word) => word !== '' && !word.startsWith('-')) ?? '';
}

export function markdownSteps(file: string, text: string): Step[] {
  const blocks = tokenize(text, false)
    .filter(([event, { type }]) => event === 'enter' && ['codeFenced', 'paragraph', 'atxHeading'].includes(type))
    .map(([, { type, start, end }]) => ({ type, start: start.offset, end: end.offset }));
  const cut = ({ start, end }: Span): Edit => ({ file, start, end, text: '' });
  const sentences = [...text.matchAll(ASKS_FOR_UNCORDON)].map(({ index, 0: line }) => cut({ start: index, end: index + line.length }));

  return blocks.flatMap((block, position) => {
    if (block.type !== 'codeFenced') return [];
    const lines = [...text.slice(block.start, block.end).matchAll(LINE)].slice(1, -1).filter(([line]) => !line.startsWith('#'));
    const before = blocks[position - 1];
    // A block with one command goes as a whole, with the paragraph that introduces it.
    const whole = lines.length > 1 ? [] : [block, ...(before?.type === 'paragraph' ? [before] : [])];
    return lines.map(({ index, 0: line }): Step => {
      const span = { start: block.start + index, end: block.start + index + line.length };
      const command = line.replace(PROMPT, '').replaceAll(/<([\w -]+)>/g, (_, name) => name.replaceAll(' ', '-'));
      return {
        effects: effectsOfScript(command),
        path: [{ file, ...span, text: line, sequence: blocks, filler: '' }],
        removal: [...[span, ...whole].map(cut), ...sentences],
        node: nodeOf(command),
      };
    });
  });
}
