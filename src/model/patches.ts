/** The permanent changes to workloads that make nodes drainable. Untrusted text may stand in every string but the commands. */
import type { Harm } from './decision.js';
import type { Json } from './values.js';

export interface ObjectName {
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
}

/** A change to one Kubernetes object. */
export interface Patch extends ObjectName {
  /** A strategic merge patch, or the whole object if `isNew`. */
  readonly content: Json;
  readonly isNew?: true;
}

/** A harm, and the `name` of each drain that has it. */
export interface DrainHarm {
  readonly harm: Harm;
  readonly drains: readonly string[];
}

/** All that one workload needs. */
export interface WorkloadChange {
  readonly target: ObjectName;
  /** Imperative clauses. */
  readonly summary: readonly string[];
  readonly patches: readonly Patch[];
  /** They apply the patches and wait for the pods. Each is one line. */
  readonly commands: readonly string[];
  /** Sentences. */
  readonly caveats: readonly string[];
  /** The tools that deploy the workload or a patched object, as noun phrases. */
  readonly owners: readonly string[];
}

export interface VerifiedChange extends WorkloadChange {
  readonly removes: readonly DrainHarm[];
}

export interface RemainingHarm extends DrainHarm {
  /** Why no patch removes the harm, as a clause. */
  readonly reason: string;
  /** Replicas and budgets were considered for the objects of the input, so no other advice should offer them. */
  readonly isExamined: boolean;
}

export interface Patches {
  /** Verified together. */
  readonly changes: readonly VerifiedChange[];
  readonly remaining: readonly RemainingHarm[];
  /** By the name of a drain: the topics of its harms and notes that the changes remove. */
  readonly resolved: ReadonlyMap<string, ReadonlySet<string>>;
}
