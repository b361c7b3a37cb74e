import { type Json, recordOf } from '../model/values.js';

/** Items are the mappings two levels down: `{ "items": [ {`. */
const ITEM_DEPTH = 2;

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
    for (let index = 0; index < chunk.length; index++) {
      const before = this.depth;
      this.advance(chunk[index]!);
      if (before === ITEM_DEPTH && this.depth > ITEM_DEPTH) {
        this.envelope += `${chunk.slice(start, index).trimEnd().replaceAll('\n', '')}{}`;
        start = index;
      } else if (before > ITEM_DEPTH && this.depth === ITEM_DEPTH) {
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

  private advance(character: string): void {
    if (this.escaped) this.escaped = false;
    else if (character === '"') this.inString = !this.inString;
    else if (this.inString) this.escaped = character === '\\';
    else if (character === '{' || character === '[') this.depth++;
    else if (character === '}' || character === ']') this.depth--;
  }
}
