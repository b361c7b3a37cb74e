/** Turns terminal input into keys. ink's `useInput` drops the leading ESC, so it cannot tell a control sequence from a typed `[`. */

const CONTROLS: Readonly<Record<string, string>> = {
  '\r': 'enter',
  '\n': 'enter',
  '\t': 'tab',
  '\x1b': 'esc',
  '\x7f': 'backspace',
  '\b': 'backspace',
};

/** The special keys of xterm, rxvt and the Linux console, by the final letter of their sequence or else by its first number. */
const SPECIAL_KEYS: Readonly<Record<string, string>> = {
  A: 'up',
  B: 'down',
  C: 'right',
  D: 'left',
  F: 'end',
  H: 'home',
  Z: 'shift-tab',
  1: 'home',
  // The cursor of a text field is always at its end, so Delete acts as Backspace.
  3: 'backspace',
  4: 'end',
  5: 'pageup',
  6: 'pagedown',
  7: 'home',
  8: 'end',
};

/** One control sequence (CSI or SS3), or one character. */
const TOKEN = /\x1b\[\[?[0-?]*[$@-~]|\x1bO[@-~]|./gsu;
/** The start of a control sequence at the end of the input. */
const UNFINISHED = /\x1b(?:\[[0-?]*|O)?$/;
const FINAL_LETTER = /^\x1b[[O][\d;]*([A-Za-z])$/;
const FIRST_NUMBER = /^\x1b\[+(\d+)[\d;]*[~^$]$/;

/** The markers of xterm's bracketed paste mode. */
const PASTE_START = '\x1b[200~';
const PASTE_END = '\x1b[201~';
const PASTE = 'paste:';
const CTRL_C = '\x03';

export interface KeyReader {
  /** The keys by name: `up`, `enter`, `ctrl-c`, or the character itself. A whole paste is one key. */
  readonly read: (input: string) => string[];
  /** The keys that were held back because they could start a control sequence. Call it when no more input follows. */
  readonly flush: () => string[];
}

export function createKeyReader(): KeyReader {
  let unfinished = '';
  let pasted: string[] | undefined;

  function take(token: string): string | [] {
    if (token === PASTE_START) pasted ??= [];
    if (!pasted) return isText(token) ? keyOf(token) : specialKeyOf(token);
    pasted.push(token);
    if (token !== PASTE_END) return [];
    const text = asOneLine(pasted);
    pasted = undefined;
    return PASTE + text;
  }

  function read(input: string): string[] {
    // Ctrl-C is the way out if the end of a paste never arrives.
    if (input === CTRL_C) pasted = undefined;
    const text = unfinished + input;
    const finished = text.replace(UNFINISHED, '');
    unfinished = text.slice(finished.length);
    return (finished.match(TOKEN) ?? []).flatMap(take);
  }

  function flush(): string[] {
    // A sequence with a parameter was not typed, so its end is still to come.
    if (pasted || /\d/.test(unfinished)) return [];
    const typed = Array.from(unfinished);
    unfinished = '';
    return typed.flatMap(keyOf);
  }

  return { read, flush };
}

/** Other sequences, such as function keys and focus reports, are no keys. */
function specialKeyOf(sequence: string): string | [] {
  const [, code = ''] = FINAL_LETTER.exec(sequence) ?? FIRST_NUMBER.exec(sequence) ?? [];
  return SPECIAL_KEYS[code] ?? [];
}

/** Drops control sequences, and turns line breaks and tabs into spaces. */
function asOneLine(tokens: readonly string[]): string {
  const text = tokens.filter(isText).join('');
  const lines = text.split(/\p{Cc}/u);
  return lines.filter(Boolean).join(' ');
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
