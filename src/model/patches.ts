/** The permanent changes to workloads that make nodes drainable. Untrusted text may stand in every string but the commands. */
import type { Harm } from './decision.js';
import type { ClusterAnswer } from './maintenance.js';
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
  /** One of these tools would undo the commands, so they are not printed for pasting. */
  readonly isReverted: boolean;
}

export interface VerifiedChange extends WorkloadChange {
  readonly removes: readonly DrainHarm[];
}

export interface RemainingHarm extends DrainHarm {
  /** The namespace/name of the harmed workload or Service. Absent if the harm concerns the whole cluster. */
  readonly subject?: string | undefined;
  /** Why no patch removes the harm, as a clause. */
  readonly reason: string;
  /** The namespace/name of a workload that would get a replica if its owner declared it scalable. */
  readonly undeclared?: string | undefined;
  /** Replicas and budgets were considered for the objects of the input, so no other advice should offer them. */
  readonly isExamined: boolean;
}

export interface Patches {
  /** Verified together. */
  readonly changes: readonly VerifiedChange[];
  readonly remaining: readonly RemainingHarm[];
  /** By the name of a drain: the topics of its harms and notes that the changes remove. */
  readonly resolved: ReadonlyMap<string, readonly string[]>;
}

/** The part of `Patches` that concerns one drain. */
export interface ForGood extends Omit<Patches, 'resolved'> {
  readonly resolved: readonly string[];
}

export interface PlacedChange extends VerifiedChange {
  /** The manifests whose diff has the change. */
  readonly files: readonly string[];
  /** Why the given repository does not get the change, as a clause. */
  readonly notInFiles?: string;
}

/** The result of `fix` for a cluster without a plan. Its notes leave out the changed workloads. */
export interface ClusterFix extends ClusterAnswer {
  readonly changes: readonly PlacedChange[];
  readonly remaining: readonly RemainingHarm[];
  /** The printable lines of a unified diff. */
  readonly diff: readonly string[];
  /** The selected nodes that are not safe without the changes. */
  readonly unsafe: readonly string[];
  /** The numbers of the selected nodes, and of those that are safe without and with the changes. */
  readonly nodes: number;
  readonly safeBefore: number;
  readonly safeAfter: number;
  /** False if only the likely scenario was simulated. */
  readonly isThorough: boolean;
  /** The notes were among what should be removed. */
  readonly withNotes: boolean;
  /** False if the input may have left the PodDisruptionBudgets out. */
  readonly listsBudgets: boolean;
}
