/** The shape of the tables that say, for each text field of a kind, what it refers to and who follows it. */

import type { Link } from '../../model/links.js';

/** The other parts of the check that follow a reference. */
export type Follower = 'rendering' | 'graph' | 'scheduler' | 'validation' | 'pod' | 'health-checks' | 'projects';

/**
 * Paths are separated by blanks, and include all that is below them unless a longer path is listed too.
 * test/gitops/references/table.test.ts fails if a schema has a text field that its table lacks.
 */
export interface ReferenceTable {
  readonly links: readonly Link[];
  readonly followedBy: Readonly<Partial<Record<Follower, string>>>;
  /** By the reason. */
  readonly unfollowed: Readonly<Record<string, string>>;
  /** The fields that refer to nothing. */
  readonly plain: string;
}
