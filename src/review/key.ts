/** A key event from ink. */
export interface Pressed {
  readonly upArrow: boolean;
  readonly downArrow: boolean;
  readonly leftArrow: boolean;
  readonly rightArrow: boolean;
  readonly pageDown: boolean;
  readonly pageUp: boolean;
  readonly home: boolean;
  readonly end: boolean;
  readonly return: boolean;
  readonly escape: boolean;
  readonly ctrl: boolean;
  readonly shift: boolean;
  readonly tab: boolean;
  readonly backspace: boolean;
  readonly delete: boolean;
  readonly meta: boolean;
}

const NAMES = [
  ['upArrow', 'up'],
  ['downArrow', 'down'],
  ['leftArrow', 'left'],
  ['rightArrow', 'right'],
  ['pageDown', 'pagedown'],
  ['pageUp', 'pageup'],
  ['home', 'home'],
  ['end', 'end'],
  ['return', 'enter'],
  ['escape', 'esc'],
  ['backspace', 'backspace'],
  // Most terminals send DEL for the backspace key, which ink calls delete.
  ['delete', 'backspace'],
] as const;

const CONTROLS: Readonly<Record<string, string>> = {
  '\r': 'enter',
  '\n': 'enter',
  '\t': 'tab',
  '\x1b': 'esc',
  '\x7f': 'backspace',
  '\b': 'backspace',
};

/** Control sequences that ink does not parse, such as focus and paste markers, without their leading ESC. */
const REPORT = /^\[[\d;?<=>]*[A-Za-z~]$/;

/**
 * The keys of one event by name: `up`, `enter`, `ctrl-c`, or the character itself. Buffered input is split into
 * single keys. An ESC directly before a character is Esc followed by that character.
 */
export function keysOf(input: string, key: Pressed): string[] {
  if (key.tab) return [key.shift ? 'shift-tab' : 'tab'];
  const named = NAMES.find(([flag]) => key[flag]);
  if (named) return [named[1]];
  if (key.ctrl) return input === '' ? [] : [`ctrl-${input}`];
  if (REPORT.test(input)) return [];
  return [...(key.meta ? ['esc'] : []), ...Array.from(input).flatMap(keyOf)];
}

/** The markers of xterm's bracketed paste mode, without their leading ESC. */
const PASTE_START = '[200~';
const PASTE_END = '[201~';
const PASTE = 'paste:';

/** Like `keysOf`, but a whole paste becomes one key, in which line breaks and tabs are spaces. */
export function createKeyReader(): typeof keysOf {
  let pasted: string[] | undefined;
  return (input, key) => {
    if (input === PASTE_START) pasted ??= [];
    const keys = keysOf(input, key);
    // Ctrl-C is the way out if the end of a paste never arrives.
    if (key.ctrl && input === 'c') pasted = undefined;
    if (!pasted) return keys;
    pasted.push(keys.map((one) => (isText(one) ? one : '\n')).join(''));
    if (input !== PASTE_END) return [];
    const lines = pasted.join('').split('\n').filter(Boolean);
    pasted = undefined;
    return [PASTE + lines.join(' ')];
  };
}

export const isPaste = (key: string): boolean => key.startsWith(PASTE);

/** What a key adds to a text field. */
export const textOfKey = (key: string): string => (isPaste(key) ? key.slice(PASTE.length) : isText(key) ? key : '');

function keyOf(char: string): string | [] {
  const named = CONTROLS[char];
  if (named !== undefined) return named;
  if (/^[\x01-\x1a]$/.test(char)) return `ctrl-${String.fromCharCode(char.charCodeAt(0) + 96)}`;
  return /^\p{Cc}$/u.test(char) ? [] : char;
}

/** Whether a key is a printable character. */
export const isText = (key: string): boolean => Array.from(key).length === 1;

const segmenter = new Intl.Segmenter('en', { granularity: 'grapheme' });

/** Removes the last character with its combining marks. */
export function shortened(text: string): string {
  const last = Array.from(segmenter.segment(text)).at(-1);
  return last ? text.slice(0, last.index) : '';
}
