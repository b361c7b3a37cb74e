/** The one place where the bytes of a user's file become text, and where an edited text becomes bytes again. */
import { isUtf8 } from 'node:buffer';
import { unlessThrows } from '../../../model/values.js';
import otherEncodings, { type DecodedText } from './other-encodings.js';

const UTF8 = new TextDecoder();

/** The detector takes a quarter of a short run to load, so it gets only the files that need it. */
const isUtf8Text = (bytes: Buffer): boolean => isUtf8(bytes) && !bytes.includes(0);

/** Never throws. */
export const decodeText = (bytes: Buffer): DecodedText =>
  isUtf8Text(bytes) ? { text: UTF8.decode(bytes) } : otherEncodings().decode(bytes);

/** A new text for a file, with the encoding and the byte-order mark of its `bytes`. Undefined if that would lose a character. */
export function encodeLike(bytes: Buffer, text: string): Buffer | undefined {
  const encoders = isUtf8Text(bytes) ? [(all: string): Uint8Array => Buffer.from(all)] : otherEncodings().encoders;
  const before = decodeText(bytes).text;
  for (const mark of ['', '\uFEFF']) {
    const encode = encoders.find((one) => unlessThrows(() => bytes.equals(one(mark + before))));
    if (encode) return unlessThrows(() => Buffer.from(encode(mark + text)));
  }
  return undefined;
}
