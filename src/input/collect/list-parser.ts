import { type Json, recordOf } from '../../model/values.js';

/** Items are the mappings two levels down: `{ "items": [ {`. */
const ITEM_DEPTH = 2;
const [QUOTE, BACKSLASH, OPEN_BRACE, CLOSE_BRACE, OPEN_BRACKET, CLOSE_BRACKET] = Buffer.from('"\\{}[]');

/** Parses a JSON List one item at a time, because the pods of a large cluster do not fit in one string. Throws SyntaxError. */
export class ListParser {
  private depth = 0;
  private inString = false;
  private escaped = false;
  private item = '';
  /** The text around the items, with `{}` for each: parsing it shows whether the List was complete. */
  private envelope = '';

  /** Consumes more text and returns the items that it completes. */
  write(chunk: string): Json[] {
    const items: Json[] = [];
    let start = 0;
    for (let index = this.inString ? this.skipString(chunk, 0) : 0; index < chunk.length; index++) {
      const code = chunk.charCodeAt(index);
      if (code === QUOTE) index = this.skipString(chunk, index + 1) - 1;
      else if ((code === OPEN_BRACE || code === OPEN_BRACKET) && this.depth++ === ITEM_DEPTH) {
        this.envelope += `${chunk.slice(start, index).trimEnd().replaceAll('\n', '')}{}`;
        start = index;
      } else if ((code === CLOSE_BRACE || code === CLOSE_BRACKET) && --this.depth === ITEM_DEPTH) {
        items.push(recordOf(JSON.parse(this.item + chunk.slice(start, index + 1))));
        this.item = '';
        start = index + 1;
      }
    }
    if (this.depth > ITEM_DEPTH) this.item += chunk.slice(start);
    else this.envelope += chunk.slice(start);
    return items;
  }

  /** Checks that the text was a complete List. */
  end(): void {
    if (!Array.isArray(recordOf(JSON.parse(this.envelope)).items)) throw new SyntaxError('not a List');
  }

  /** The index after the closing quote of the string that `from` is in, or the length of the chunk if the string goes on. */
  private skipString(chunk: string, from: number): number {
    let index = from + Number(this.escaped);
    while (index < chunk.length && chunk.charCodeAt(index) !== QUOTE) index += chunk.charCodeAt(index) === BACKSLASH ? 2 : 1;
    this.inString = index >= chunk.length;
    this.escaped = index > chunk.length;
    return index + 1;
  }
}
