import type { EntityName } from '../../model/edge.js';
import type { GroupKind } from '../../model/resource.js';
import type { Json } from '../../model/values.js';

/** A change of an object by hand. */
export interface ManualChange {
  readonly object: EntityName;
  readonly isOnlyReplicas: boolean;
}

/** A kind of object whose controller deploys other objects, and may set them back to their source. */
export interface Reconciler extends GroupKind {
  /** Followed by the name of an object, it is the subject of the toggles that pause that object. */
  readonly title: string;
  /** Matches the name of the workload that runs the controller. */
  readonly controller: RegExp;
  /** Whether the settings of an object rule out that it reverts a change. False if the input may lack a part of them. */
  readonly leavesAlone: (owner: Json, change: ManualChange) => boolean;
  /** Whether the status of an object lists another one as its own. */
  readonly lists?: (owner: Json, object: EntityName) => boolean;
  /** An object that has an owner itself cannot be paused for long. */
  readonly isResumedByOwner?: true;
}
