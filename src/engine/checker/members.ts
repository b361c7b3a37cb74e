/** The nodes for which the body of a loop is followed. Two are enough to show what one node leaves to the next. */
import { type Each, everyPart, type NodeRef, type Part } from '../../model/procedure.js';

/** They stand for the members of every list that the text does not give, so a later loop finds what an earlier one has left. */
export const UNLISTED: readonly NodeRef[] = ['\0first', '\0second'];

/** One more than a batch of two, which any cluster may be able to spare. */
const ALIKE_MEMBERS = 3;

/** Of the listed members that the procedure treats alike, the first few stand for all. */
export function representatives(parts: readonly Part[]): (each: Each) => readonly NodeRef[] {
  const all = everyPart(parts);
  const named = new Set(all.flatMap((part) => ('node' in part ? part.node : [])));
  const lists = all.flatMap((part) => (part.kind === 'each' && part.members ? [new Set(part.members)] : []));
  const members = new Set(lists.flatMap((list) => [...list]));
  const treatmentOf = (member: NodeRef): string => (named.has(member) ? member : lists.map((list) => Number(list.has(member))).join());
  const groups = Map.groupBy(members, treatmentOf).values();
  const chosen = new Set(groups.flatMap((alike) => alike.slice(0, ALIKE_MEMBERS)));
  return (each) => each.members?.filter((member) => chosen.has(member)) ?? UNLISTED;
}
