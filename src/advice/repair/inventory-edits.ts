import type { Difference } from '../../model/differences.js';
import { placeOf, token, tokens } from '../../model/place.js';
import { type Outcome, combineEdits } from './edit.js';
import { type Editable, setValue } from './mapping.js';
import { insertItem } from './sequence.js';

/** The edits of hand-written inventories, and the differences that cannot be written because they come from a dump. */
export function inventoryEdits(
  changes: readonly Difference[],
  native: (file: string, pointer: string) => Editable | undefined,
): { readonly outcome: Outcome; readonly elsewhere: readonly Difference[] } {
  const outcomes: Outcome[] = [];
  const elsewhere: Difference[] = [];
  for (const change of changes) {
    const { owner, path, value, more } = change;
    const list = more && native(more.behind.at.file, more.behind.at.pointer);
    if (list) {
      outcomes.push(insertItem(list, more.behind.at.pointer, 'after', more.item));
      continue;
    }
    const place = placeOf(owner, path.map(token).join('/'));
    const own = native(place.file, place.pointer);
    const document = own ?? native(owner.at.file, owner.at.pointer);
    if (!document || value === undefined) {
      elsewhere.push(change);
      continue;
    }
    const base = own ? tokens(place.pointer) : [];
    const begins = own && !place.pointer.startsWith(`${owner.at.pointer}/`);
    outcomes.push(
      begins ? setValue(document, parentOf(base), base.slice(-1), value) : setValue(document, specOf(owner, document), path, value),
    );
  }
  return { outcome: combineEdits(outcomes), elsewhere };
}

const parentOf = (parts: readonly string[]): string =>
  parts
    .slice(0, -1)
    .map((part) => `/${token(part)}`)
    .join('');

/** The inventory's own fields are under its spec. */
const specOf = ({ at }: Difference['owner'], { source }: Editable): string =>
  /^\/\d+$/.test(at.pointer) && source.locate(`${at.pointer}/spec`, true).end > source.locate(`${at.pointer}/spec`, true).start
    ? `${at.pointer}/spec`
    : at.pointer;
