/** Compares the bounds of an acceptance with a concern. */
import { looksDisruptive } from '../../input/runbooks/commands/steps.js';
import { freeValues } from '../../model/command-pattern.js';
import type { Bounds, Concern, Extent } from '../../model/concern.js';
import { isMoreSevere } from '../../model/finding.js';
import { type Allowance, parseDowntime, describeAllowance, allows, combineAllowances, POD_DATA } from '../../model/toleration.js';
import { definedFields } from '../../model/values.js';
import { hasSameSubject, howIdDiffers, OTHER_CONTENT } from './concern-id.js';
import { howMoved } from '../../model/position.js';

/** A concern, or the bounds that a baseline has recorded of it. */
type Bounded = Pick<Concern, 'bounds' | 'needs' | 'inWords' | 'idsWithNode'>;

const idOf = ({ doubt, finding }: Bounds): string | undefined => doubt ?? finding;

/** Whether bounds were written for a concern, whether or not they still cover it. Without an id or a target, they are for every target. */
export function isMeantFor(accepted: Bounds, { bounds }: Bounded): boolean {
  const id = idOf(accepted);
  if (id !== undefined) return hasSameSubject(id, idOf(bounds) ?? '');
  return bounds.target !== undefined && (accepted.target ?? bounds.target) === bounds.target;
}

/** The downtime and the data loss of some bounds. */
export const allowanceIn = ({ downtime, dataLoss }: Bounds): Allowance => ({
  ...(downtime !== undefined && { downtime: parseDowntime(downtime)! }),
  ...(dataLoss && (dataLoss === 'ephemeral' ? POD_DATA : { dataLoss: true })),
});

export const extentIn = ({ downtime, share, dataLoss }: Bounds): Extent => definedFields({ downtime, share, dataLoss });

export const needsOf = ({ bounds, needs }: Bounded): Allowance => needs ?? allowanceIn(bounds);

const OTHER_DATA = 'data outside the pods is lost too';

export function describeShortfall(given: Allowance, needed: Allowance): string {
  if (given.isEphemeral && allows(combineAllowances([given, { dataLoss: true }]), needed)) return OTHER_DATA;
  return `it accepts ${describeAllowance(given) || 'no downtime'}, and the plan needs ${describeAllowance(needed)}`;
}

const percentOf = ({ share = '100%' }: Bounds): number => Number.parseInt(share, 10);

const matchesCommand = (pattern: string, command: string): boolean => freeValues(pattern, command)?.some(looksDisruptive) === false;

/** Each command needs a pattern, and each pattern a command. */
export function hasSameCommands(accepted: Pick<Bounds, 'command'>, now: Pick<Bounds, 'command'>): boolean {
  const patterns = [accepted.command ?? []].flat();
  const commands = [now.command ?? []].flat();
  return (
    commands.every((one) => patterns.some((pattern) => matchesCommand(pattern, one))) &&
    patterns.every((pattern) => commands.some((one) => matchesCommand(pattern, one)))
  );
}

/** The id beside a command leaves out the arguments, so it counts only together with that command. */
function howContentDiffers(accepted: Bounds, concern: Bounded): string[] {
  const id = idOf(accepted);
  if (id === undefined) return [];
  const { inWords, idsWithNode } = concern;
  function differences(own: string, withNode: string | undefined): string[] {
    const clauses = howIdDiffers(id!, own);
    return withNode !== undefined && clauses.includes(OTHER_CONTENT) ? howIdDiffers(id!, withNode) : clauses;
  }
  if (accepted.command === undefined) return differences(idOf(concern.bounds) ?? '', idsWithNode?.whole);
  return inWords && hasSameCommands(accepted, inWords) ? differences(inWords.doubt, idsWithNode?.inWords) : [OTHER_CONTENT];
}

/** Clauses that say how a concern exceeds some bounds. Empty if they cover it. */
export function howExceeded(accepted: Bounds, concern: Bounded): string[] {
  const now = concern.bounds;
  const { severity = 'error' } = now;
  const clauses = howContentDiffers(accepted, concern);
  if (accepted.position !== undefined) clauses.push(...howMoved(accepted.position, now.position ?? ''));
  if (!allows(allowanceIn(accepted), needsOf(concern))) clauses.push(describeShortfall(allowanceIn(accepted), needsOf(concern)));
  if (percentOf(now) > percentOf(accepted)) clauses.push(`up to ${percentOf(now)}% fails instead of ${accepted.share}`);
  if (accepted.severity && isMoreSevere(severity, accepted.severity)) clauses.push(`the severity is now ${severity}`);
  return clauses;
}

/** The same for two versions of one finding, whose plan may have been renamed. */
export function howConcernsGrew(before: readonly Bounds[], now: readonly Bounded[]): string[] {
  return now.flatMap((concern) => {
    const { target } = concern.bounds;
    const earlier = before.find((bounds) => bounds.target === target);
    if (earlier) return howExceeded(earlier, concern);
    return target === undefined ? OTHER_CONTENT : `it now harms ${target}`;
  });
}
