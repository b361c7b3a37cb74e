/** What the five properties see of a path. */
import type { Place } from '../../model/place.js';
import type { CheckPart, NodeRef, Procedure, StepPart } from '../../model/procedure.js';
import type { NodeState } from './lifecycle.js';
import type { Nodes } from './nodes.js';
import type { Outcome } from './outcomes.js';
import type { Scope } from './paths.js';
import type { Values } from './values.js';

/** One node on one path, before something happens. */
export interface Visit {
  readonly name: NodeRef;
  readonly node: NodeState;
  readonly nodes: Nodes<NodeState>;
  readonly values: Values;
}

export interface Observer {
  readonly step?: (visit: Visit, step: StepPart, isWork: boolean, scope: Scope) => void;
  /** `after` is the state in which the check leaves the node. */
  readonly check?: (visit: Visit, check: CheckPart, after: NodeState) => void;
  /** A step takes another node out of service. */
  readonly next?: (visit: Visit, step: StepPart) => void;
  /** A loop may have let jobs run together. */
  readonly throttle?: (visit: Visit, loop: Place) => void;
  /** The procedure ends without a failure. */
  readonly end?: (visit: Visit) => void;
  readonly outcomes: () => readonly Outcome[];
}

export type PropertyCheck = (procedure: Procedure) => Observer;
