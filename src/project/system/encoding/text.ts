/** The one place where the bytes of a user's file become text. */
import { isUtf8 } from 'node:buffer';
import { getBOMEncoding, legacyHookDecode, normalizeEncoding, TextDecoder } from '@exodus/bytes/encoding.js';
import { unlessThrows } from '../../../model/values.js';

/** A label of the Encoding Standard. Undefined for a file in UTF-8 to which no setting applies. */
export type Encoding = string | undefined;

let current: (file: string) => Encoding = () => undefined;

/** The encoding of a file that has no byte-order mark, under the settings of the current run. */
export const encodingOf = (file: string): Encoding => current(file);

export function setEncodings(lookUp: typeof encodingOf): void {
  current = lookUp;
}

/** https://encoding.spec.whatwg.org/#decode: a byte-order mark decides and is dropped, and undecodable bytes become U+FFFD. */
export const decodeText = (bytes: Buffer, encoding?: Encoding): string => legacyHookDecode(bytes, encoding);

/** The name of the encoding that `decodeText` uses. */
export const encodingIn = (bytes: Buffer, encoding: Encoding = 'utf-8'): string => getBOMEncoding(bytes) ?? normalizeEncoding(encoding)!;

/** A valid file can contain U+FFFD too, so its text does not show this. */
export function isDecodable(bytes: Buffer, encoding?: Encoding): boolean {
  const name = encodingIn(bytes, encoding);
  return name === 'utf-8' ? isUtf8(bytes) : unlessThrows(() => new TextDecoder(name, { fatal: true }).decode(bytes)) !== undefined;
}

export function undecodableMessage(bytes: Buffer, encoding?: Encoding): string {
  const cause = `this is not valid ${encodingIn(bytes, encoding).toUpperCase()}`;
  return encoding === undefined || getBOMEncoding(bytes)
    ? `${cause}: save the file as UTF-8`
    : `${cause}: name the encoding of the file with --encoding or in the configuration, or save it as UTF-8`;
}
