/** A footprint in the notation of the table's examples. */
import { type Footprint, joinFootprints } from '../../../../src/model/footprint.js';
import { unknownValue } from '../../../../src/source/shell.js';

export function asExample(footprint: Footprint | undefined) {
  if (!footprint || footprint.isUnknown) return 'unknown';
  const { changes, ...lists } = joinFootprints([footprint]);
  const named = changes?.map(({ part, name, value }) => [part, name, value].filter((word) => word !== undefined).join(' '));
  return { ...lists, ...(named && { changes: [...new Set(named)] }) };
}

/** `$NAME` stands for a value that is known only at run time. */
export const withUnknowns = (text: string) => text.replaceAll(/\$(\w+)/g, (_, name) => unknownValue(name));
