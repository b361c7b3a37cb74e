import { countLeading } from '../model/sequences.js';
import type { Span } from './source.js';

/** A span of the original text and what the parser sees instead. */
export interface Replacement extends Span {
  readonly text: string;
}

/** A text prepared for a parser. */
export interface Rewritten {
  readonly text: string;
  /** Translates an offset back, so that findings point into the user's file. */
  readonly originalOffset: (offset: number) => number;
}

/** Applies replacements that are in order and do not overlap. */
export function rewrite(original: string, replacements: readonly Replacement[]): Rewritten {
  const shifts = [{ from: 0, by: 0 }];
  let text = '';
  let copied = 0;
  for (const replacement of replacements) {
    text += original.slice(copied, replacement.start) + replacement.text;
    copied = replacement.end;
    shifts.push({ from: text.length, by: copied - text.length });
  }
  const originalOffset = (offset: number): number => {
    const low = Math.max(0, countLeading(shifts, ({ from }) => from <= offset) - 1);
    return Math.min(offset + shifts[low]!.by, original.length);
  };
  return { text: text + original.slice(copied), originalOffset };
}
