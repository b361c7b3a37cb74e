/** Turns an edited text into the bytes of its file. */
import { getBOMEncoding } from '@exodus/bytes/encoding.js';
import { createMultibyteEncoder } from '@exodus/bytes/multi-byte.js';
import { createSinglebyteEncoder } from '@exodus/bytes/single-byte.js';
import { utf16fromString } from '@exodus/bytes/utf16.js';
import { diffArrays } from 'diff';
import { unlessThrows } from '../../../model/values.js';
import { decodeText, type Encoding, encodingIn } from './text.js';

/** Throws for a character that its encoding lacks. */
type Encoder = (text: string) => Uint8Array;

/** https://encoding.spec.whatwg.org/#names-and-labels */
const MULTI_BYTE = ['gbk', 'gb18030', 'big5', 'euc-jp', 'iso-2022-jp', 'shift_jis', 'euc-kr'];

function encoderOf(name: string): Encoder {
  if (name === 'utf-8') return (text) => Buffer.from(text);
  if (name === 'utf-16le') return (text) => utf16fromString(text, 'uint8-le');
  if (name === 'utf-16be') return (text) => utf16fromString(text, 'uint8-be');
  return MULTI_BYTE.includes(name) ? createMultibyteEncoder(name) : createSinglebyteEncoder(name);
}

/** Splits at lines and comments. These bytes are no part of another character, except in UTF-16 and ISO-2022-JP. */
const piecesOf = (text: string): string[] => text.split(/(?<=[\n\r#])/);

/** Copies the bytes of each piece that stays or moves, and encodes the others. Undefined if a piece with undecodable bytes has changed. */
function spliced(bytes: Buffer, before: string, after: string, encode: Encoder): Buffer | undefined {
  const originals = piecesOf(bytes.toString('latin1'));
  const pieces = piecesOf(before);
  if (originals.length !== pieces.length) return undefined;
  const originalsByText = Map.groupBy(originals, (_, index) => pieces[index]);
  const result: Uint8Array[] = [];
  let next = 0;
  for (const { added, removed, value } of diffArrays(pieces, piecesOf(after))) {
    if (!added && !removed) result.push(Buffer.from(originals.slice(next, next + value.length).join(''), 'latin1'));
    if (!added) next += value.length;
    for (const piece of added ? value : []) {
      const [original, rival] = new Set(originalsByText.get(piece));
      const isMoved = original !== undefined && rival === undefined;
      if (!isMoved && piece.includes('\uFFFD')) return undefined;
      result.push(isMoved ? Buffer.from(original, 'latin1') : encode(piece));
    }
  }
  return Buffer.concat(result);
}

/** The new `bytes` of a file whose text becomes `after`. Undefined if a character or an undecodable byte would be lost. */
export function encodeEdit(bytes: Buffer, encoding: Encoding, after: string): Buffer | undefined {
  const encode = encoderOf(encodingIn(bytes, encoding));
  const mark = getBOMEncoding(bytes) ? '\uFEFF' : '';
  const before = mark + decodeText(bytes, encoding);
  const isReversible = unlessThrows(() => bytes.equals(encode(before)));
  const content = unlessThrows(() => (isReversible ? Buffer.from(encode(mark + after)) : spliced(bytes, before, mark + after, encode)));
  return content && decodeText(content, encoding) === after ? content : undefined;
}
