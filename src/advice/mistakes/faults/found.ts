/** An outcome of the checker, in the terms of the simulated plan. */
import type { Outcome } from '../../../engine/checker/outcomes.js';
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import type { Fact } from '../../../model/procedure.js';
import type { Turn, Wait } from '../unrolled/turns.js';
import type { Fault, Visit } from '../unrolled/visits.js';

export interface Found {
  readonly outcome: Outcome;
  readonly work: Turn;
  /** The other step that the fault is about, such as a drain that comes too late. */
  readonly other: Turn | undefined;
  /** The check that does not do what it is meant for. */
  readonly wait: Wait | undefined;
}

/** Gives a fault its words, its stakes on this cluster and its repair. `all` are the faults of the same work. Undefined drops it. */
export type Describe = (visit: Visit, found: Found, all: readonly Found[]) => Fault | undefined;

/** The placeholders of a document for people do not show whether they stand for the same node. */
export const mayBeOwn = ({ plan, work }: Visit, { nodes }: Pick<Turn, 'nodes'>): boolean =>
  plan.isProse === true && [...nodes, ...work.nodes].some(namesInventedObject);

/** A step without nodes provides it for all. */
export const factsOn = (name: string, nodes: readonly string[]): Fact[] =>
  nodes.length > 0 ? nodes.map((node) => ({ name, node })) : [{ name }];
