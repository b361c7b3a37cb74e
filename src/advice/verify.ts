/** The one verification of a set of changes: applied together, each removes its harm, and none adds another. */

/** What a simulation with some changes shows. The reasons are clauses. */
export interface Trial<Change, Result> {
  readonly result: Result;
  /** Why one of the changes has failed. Undefined if the simulation shows no fault of that change. */
  readonly faultOf?: (change: Change) => string | undefined;
  /** A new harm that may come from any of the changes. */
  readonly added?: string | undefined;
}

/** Changes that have passed together, and the result of that trial. */
export interface Verified<Change, Result> {
  readonly changes: readonly Change[];
  readonly result: Result;
}

/** After this many harmful changes have been singled out, a harmful group is rejected as a whole. The project's own limit. */
const MAX_BISECTIONS = 8;

/** Adds to `known` the candidates that pass. All are tried at once, and only a group that adds a harm is split. */
export function* verifyChanges<Change, Result, Yielded, Sent>(
  known: Verified<Change, Result>,
  candidates: readonly Change[],
  simulate: (changes: readonly Change[]) => Generator<Yielded, Trial<Change, Result>, Sent>,
  reject: (change: Change, reason: string) => void,
): Generator<Yielded, Verified<Change, Result>, Sent> {
  const groups = [candidates];
  let [verified, bisections] = [known, 0];
  for (let group = groups.pop(); group; group = groups.pop()) {
    if (group.length === 0) continue;
    const changes = [...verified.changes, ...group];
    const { result, faultOf = () => undefined, added } = yield* simulate(changes);
    const faults = new Map(group.flatMap((change) => [faultOf(change) ?? []].flat().map((fault) => [change, fault] as const)));
    const harm = added ?? (verified.changes.some(faultOf) ? 'another change no longer helps' : undefined);
    if (faults.size > 0) {
      for (const [change, fault] of faults) reject(change, fault);
      groups.push(group.filter((change) => !faults.has(change)));
    } else if (harm === undefined) verified = { changes, result };
    else if (group.length > 1 && bisections < MAX_BISECTIONS)
      groups.push(group.slice(group.length >> 1), group.slice(0, group.length >> 1));
    else {
      bisections++;
      for (const change of group) reject(change, group.length === 1 ? harm : `together with other changes, ${harm}`);
    }
  }
  return verified;
}
