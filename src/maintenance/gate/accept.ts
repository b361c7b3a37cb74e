import { matchesWildcard } from '../../model/pattern.js';
import { blocks, type Difference } from './recovery/difference.js';

/** What could not be read, and a failed `--check`, cannot be accepted. */
const canBeAccepted = (difference: Difference): boolean =>
  blocks(difference) && difference.check !== 'read' && difference.check !== 'user-check';

/** A pattern names an object or a whole message. */
export const withAccepted = (differences: readonly Difference[], patterns: readonly string[] = []): Difference[] =>
  differences.map((difference) => {
    const { object, message } = difference;
    const isAccepted =
      canBeAccepted(difference) && patterns.some((pattern) => matchesWildcard(object, pattern) || matchesWildcard(message, pattern));
    return isAccepted ? { ...difference, outcome: 'accepted' } : difference;
  });

/** Control characters, which a terminal would not show as they are, and the times that change with every poll. */
const UNSTABLE = /[^ -~]+|\b\d[\dhms ]* (?=ago\b|ahead\b|behind\b)/g;

/** The pattern of `--accept` that lifts a fault, if one can. That of a Node is its message, so that the node's next fault still blocks. */
export function acceptPatternOf(difference: Difference): string | undefined {
  const { object, message } = difference;
  return canBeAccepted(difference) ? (object.startsWith('Node ') ? message : object).replace(UNSTABLE, '*') : undefined;
}
