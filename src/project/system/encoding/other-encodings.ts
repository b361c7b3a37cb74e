/** UTF-16, GB18030 and Windows-1252, which PowerShell, Excel and Notepad write. The build loads this module on its first use. */
import { legacyHookDecode } from '@exodus/bytes/encoding.js';
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { createSinglebyteEncoder } from '@exodus/bytes/single-byte.js';
import { utf16fromString } from '@exodus/bytes/utf16.js';
import { chardet } from 'jschardet';

export interface DecodedText {
  /** Without a byte-order mark. */
  readonly text: string;
  /** Why the encoding is in doubt, and the offset of the first doubtful character. `text` is then the most likely reading. */
  readonly problem?: { readonly why: string; readonly at: number };
}

/** The labels of the Encoding Standard, by the names that the detector gives. */
const LABELS: ReadonlyMap<string, string> = new Map([
  ['UTF-16', 'utf-16'],
  ['utf-16-le', 'utf-16le'],
  ['utf-16-be', 'utf-16be'],
  ['GB18030', 'gb18030'],
  ['Windows-1252', 'windows-1252'],
]);

/** Windows-1252 fits almost any bytes. These rivals keep damaged UTF-8, Cyrillic, Japanese and Korean from being read as that. */
const RIVALS = ['utf-8', 'cp1251', 'cp932', 'cp949'];

function inDoubt(text: string, cause: string): DecodedText {
  const doubtful = text.includes('\uFFFD') ? /\uFFFD/ : /\P{ASCII}/u;
  return { text, problem: { why: `${cause}: save it as UTF-8`, at: text.search(doubtful) } };
}

function decode(bytes: Buffer): DecodedText {
  const options = { includeEncodings: [...LABELS.keys(), ...RIVALS], noMatchEncoding: 'utf-8', ignoreThreshold: true };
  const [best, ...others] = chardet.detectAll(bytes, options).flatMap(({ encoding }) => encoding ?? []);
  const label = LABELS.get(best ?? '');
  const text = legacyHookDecode(bytes, label);
  // The parsers report a binary file. A short one can pass for UTF-16, but has no white space then.
  if (best === undefined || text.includes('\0')) return { text };
  if (best.startsWith('utf-16-') && !/[ \n]/.test(text)) return { text: bytes.toString() };
  // Steps in Chinese would be dropped unnoticed if they were read as another language.
  if (others.includes('GB18030')) return inDoubt(text, `not UTF-8, and it may be ${best} or GB18030`);
  return label ? { text } : inDoubt(text, 'not UTF-8, and not recognized as UTF-16, GB18030 or Windows-1252');
}

/** Each throws for a character that its encoding lacks. */
const encoders: readonly ((text: string) => Uint8Array)[] = [
  (text) => utf16fromString(text, 'uint8-le'),
  (text) => utf16fromString(text, 'uint8-be'),
  createMultibyteEncoder('gb18030'),
  createSinglebyteEncoder('windows-1252'),
];

const codec = { decode, encoders };

export default (): typeof codec => codec;
