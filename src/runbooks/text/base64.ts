/** Scripts encode JSON objects to pass them through a `for` loop. Unknown values survive the round trip. */
import { parseBase64 } from '../../model/base64.js';
import { giveUp } from './evaluation.js';

export function decodeBase64(text: string): string {
  try {
    return parseBase64(text);
  } catch {
    return giveUp();
  }
}
