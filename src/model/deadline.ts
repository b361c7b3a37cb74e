/** The deadlines of steps, and the points at which a run ends before its last step. See docs/reference/plans.md. */
import type { Certainty } from './finding.js';
import type { Place } from './place.js';
import type { ActionStep, Gate } from './plan.js';
import type { TimelineStep } from './timeline.js';

/** A limit after which a step fails. */
export interface Deadline {
  /** In milliseconds. Zero for a check that is made once. */
  readonly after: number;
  /** The gates that share the limit. If it is empty, the limit is for the step's own work: its action, or all gates of a `gate` step. */
  readonly gates: readonly Gate[];
  /** The plan then leaves out the further steps on these nodes, and continues with other nodes. */
  readonly skipsNode?: true;
  /** Its position among the written deadlines of its step. */
  readonly index: number;
}

/** Whether a gate holds only once its host has stopped. */
export const awaitsStop = (gate: unknown): boolean => gate === 'host-down' || gate === 'node-not-ready' || gate === 'node-rebooted';

const isSameGate = (a: Gate, b: Gate): boolean => (typeof a === 'string' || typeof b === 'string' ? a === b : a.command === b.command);

export const deadlineOfGate = ({ action, deadlines }: ActionStep, gate: Gate): Deadline | undefined =>
  deadlines?.find(({ gates }) => (gates.length === 0 ? action === 'gate' : gates.some((one) => isSameGate(one, gate))));

export const deadlineOfAction = ({ action, deadlines }: ActionStep): Deadline | undefined =>
  action === 'gate' ? undefined : deadlines?.find(({ gates }) => gates.length === 0);

/** What takes longer than a deadline allows. */
export interface Awaited {
  /** A clause, such as `a reboot is assumed to take at least 2m`. */
  readonly clause: string;
  /** The input shows that it takes so long. */
  readonly isShown: boolean;
  /** The author has stated its duration, so each value of that range counts. An estimate counts only at its minimum. */
  readonly isStated: boolean;
  /** How to state the real value, as a sentence. */
  readonly howToState?: string;
  /** The field of an object that sets the deadline, if the step does not. */
  readonly setBy?: string;
  /** The longest time that it is expected to take, in milliseconds. */
  readonly longest: number;
}

/** A point at which a run stops. */
export interface EarlyEnd {
  /** `deadline`: one expires. `call`: a request is refused. `failure`: an action fails. `gate`: one never holds. */
  readonly cause: 'deadline' | 'call' | 'failure' | 'gate';
  readonly step: string;
  readonly place: Place;
  /** Milliseconds from the start of the plan. */
  readonly at: number;
  readonly certainty: Certainty;
  readonly expired?: { readonly deadline: Deadline; readonly awaited: Awaited };
  /** The executions that have begun, each with what it has taken out of service. */
  readonly steps: readonly TimelineStep[];
  /** The nodes of the step, if a handler then undoes steps on them. */
  readonly restored?: readonly string[];
  /** Added by `check`. */
  readonly cordoned?: readonly string[];
}
