/** Scripts encode JSON objects to pass them through a `for` loop. Unknown values survive the round trip. */
import { giveUp } from './evaluation.js';

export const encodeBase64 = (text: string): string =>
  btoa(Array.from(new TextEncoder().encode(text), (byte) => String.fromCharCode(byte)).join(''));

export function decodeBase64(text: string): string {
  try {
    return new TextDecoder().decode(Uint8Array.from(atob(text), (letter) => letter.charCodeAt(0)));
  } catch {
    return giveUp();
  }
}
