/** What the text of a runbook has beside its steps. A mistake can be in such a line, or such a line can make up for one. */
import type { Place } from './place.js';

/** Marks a play of another project, whose order and waits the user cannot change. */
export interface Upstream {
  /** What to do about its batches, its drains and its order, as an imperative. */
  readonly repair?: string;
}

/** A loop of a script, or a play. */
export interface Loop {
  readonly isPlay: boolean;
  /** The loop's header, or the play's `hosts`. */
  readonly place: Place;
  /** The play's `serial`, or else `place`. */
  readonly batchPlace: Place;
  readonly nodes: readonly string[];
  /** Without the nodes on which it only runs commands and waits, as a play does on the host to which it delegates. */
  readonly maintained: readonly string[];
  /** The distinct places of its steps. */
  readonly steps: readonly Place[];
  readonly upstream?: Upstream | undefined;
}

/** What the words of a line suggest: that it stops a process, deletes files, takes a member out of etcd, puts something back, or uncordons. */
export type Hint = 'stop' | 'delete' | 'leave-etcd' | 'undo' | 'uncordon';

/** A line that the simulation leaves out, wholly or in part. */
export interface OmittedLine {
  /**
   * `unread`: it may do anything. `wait`: it waits for something unknown. `dry-run`: it is a drain that evicts nothing.
   * `words`: it is an instruction without a command.
   */
  readonly kind: 'unread' | 'wait' | 'dry-run' | 'words';
  readonly place: Place;
  /** The place of the step before it. Undefined before the first step. */
  readonly after: Place | undefined;
  /** That step runs several times, and the line follows only its last run. */
  readonly isAfterLoop?: boolean;
  /** Only the lines of a document for people have them. */
  readonly hints?: readonly Hint[];
}

export interface Outline {
  readonly loops: readonly Loop[];
  readonly omitted: readonly OmittedLine[];
}
