/** Keys for guesses. A key survives moved lines, indentation and line ends, and changes with the text or the guessed action. */
import { fnv1a } from '../../../model/fnv1a.js';
import { releasedAction } from '../../../model/stand-ins.js';
import { lineAt } from '../../../source/lines.js';
import type { RunbookGuess } from '../runbook.js';

const normalized = (text: string): string => text.replace(/\s+/g, ' ').trim();

interface Line {
  readonly start: number;
  readonly hash: string;
  /** The hash of the nearest Markdown heading above. */
  readonly section: string;
}

function linesOf(text: string): Line[] {
  let start = 0;
  let section = '';
  return text.split('\n').map((content) => {
    const line = { start, hash: fnv1a(normalized(content)), section };
    if (/^#{1,6}\s/.test(content)) section = line.hash;
    start += content.length + 1;
    return line;
  });
}

/**
 * Returns the key function for one file. Equal lines are told apart by their section and order, so adding or removing one asks again
 * for all of them, and no answer moves to another line.
 */
export function guessKeys(text: string): (guess: RunbookGuess) => string {
  const lines = linesOf(text);
  const starts = lines.map(({ start }) => start);
  const equal = new Map<string, number[]>();
  for (const [index, { hash }] of lines.entries()) (equal.get(hash) ?? equal.set(hash, []).get(hash)!).push(index);
  return ({ at, action, setAside }) => {
    const first = lineAt(starts, at.start);
    const covered = lines.slice(first, lineAt(starts, Math.max(at.start, at.end - 1)) + 1);
    const { hash, section, start } = lines[first]!;
    const repeats = equal.get(hash)!;
    const parts = [
      covered.map((line) => line.hash),
      // Two guesses on one line differ in where they start and end.
      normalized(text.slice(start, at.start)).length,
      normalized(text.slice(at.start, at.end)),
      repeats.length > 1 ? [section, repeats.indexOf(first), repeats.length] : [],
      releasedAction(action),
      setAside === true,
    ];
    return `g${fnv1a(JSON.stringify(parts)).slice(-11)}`;
  };
}
