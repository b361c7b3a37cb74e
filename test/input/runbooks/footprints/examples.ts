/** A footprint in the notation of the table's examples. */
import { type Footprint, joinFootprints } from '../../../../src/model/footprint.js';
import type { RowMatch } from '../../../../src/input/runbooks/footprints/row.js';
import { parsePower } from '../../../../src/model/power.js';
import { unknownValue } from '../../../../src/source/shell.js';

export function asExample(footprint: Footprint | undefined) {
  if (!footprint || footprint.isUnknown) return 'unknown';
  const { changes, ...lists } = joinFootprints([footprint]);
  const named = changes?.map(({ part, name, value }) => [part, name, value].filter((word) => word !== undefined).join(' '));
  return { ...lists, ...(named && { changes: [...new Set(named)] }) };
}

/** A row that says what a call does gives those words, with the machines of the call. */
export function matchAsExample(match: RowMatch | undefined) {
  const { does = '', disrupts, machines = [], isOnOwnHost, unknownFlags = [] } = match?.statement ?? {};
  const target = isOnOwnHost ? 'the node' : machines.join(' ');
  const power = parsePower(does);
  if (!match?.statement || target === '' || unknownFlags.length > 0) return asExample(match?.footprint);
  if (power) return does.replace(power.machines, target);
  return disrupts === undefined ? does : `disrupts ${target}`;
}

/** `$NAME` stands for a value that is known only at run time. */
export const withUnknowns = (text: string) => text.replaceAll(/\$(\w+)/g, (_, name) => unknownValue(name));
