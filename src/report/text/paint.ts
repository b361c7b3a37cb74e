import { escape, inert } from '../../model/escape.js';

/** The role of a piece of text. Colour only repeats what the words convey. */
export type Style = 'error' | 'warning' | 'info' | 'good' | 'dim' | 'bold' | 'chosen';

export interface Piece {
  readonly text: string;
  readonly style?: Style;
}
/** One line of output, without its line feed. */
export type Line = readonly Piece[];

/** Whether to use colour, and for which background. `true` means that the background is unknown. */
export type Colour = boolean | 'light' | 'dark';

const COMMON = { error: '1;31', good: '1;32', dim: '2', bold: '1', chosen: '7' } as const;

/**
 * In default terminal palettes, only red and magenta are readable on both light and dark backgrounds: yellow and cyan fade on white, and
 * blue on black. gcc's warnings are magenta for the same reason. White is never used.
 */
const CODES: Readonly<Record<'any' | 'light' | 'dark', Readonly<Record<Style, string>>>> = {
  any: { ...COMMON, warning: '35', info: '' },
  light: { ...COMMON, warning: '35', info: '34' },
  dark: { ...COMMON, warning: '33', info: '36' },
};

export function line(text: string, style?: Style): Line {
  return [{ text, ...(style && { style }) }];
}

/** Renders lines with line feeds and without trailing spaces. Only premortem's own colour codes get through as control characters. */
export function paint(lines: readonly Line[], colour: Colour): string {
  return lines.map((pieces) => paintLine(pieces, colour)).join('');
}

function paintLine(pieces: Line, colour: Colour): string {
  const last = pieces.findLastIndex((piece) => piece.text.trimEnd() !== '');
  const kept = pieces.slice(0, last + 1).map((piece, i) => (i === last ? { ...piece, text: piece.text.trimEnd() } : piece));
  if (!colour) return `${inert(kept.map(({ text }) => escape(text)).join(''))}\n`;
  const codes = CODES[colour === true ? 'any' : colour];
  const painted = kept.map(({ text, style }) => {
    const code = style ? codes[style] : '';
    return code === '' ? inert(escape(text)) : `\x1b[${code}m${inert(escape(text))}\x1b[0m`;
  });
  return `${painted.join('')}\n`;
}

export function joinSections(sections: readonly (readonly Line[])[]): Line[] {
  return sections.filter(({ length }) => length > 0).flatMap((section, i) => (i === 0 ? section : [line(''), ...section]));
}
