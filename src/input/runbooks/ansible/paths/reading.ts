/** The state of the reading of all paths of a playbook. */
import { assign, FAILURE, type NodeEffect, type NodeRef, type Part, STATUS, type StepPart, stepsIn } from '../../../../model/procedure.js';
import { placeAt } from '../../problems.js';
import type { FileSpan } from '../../runbook.js';
import type { Call } from '../modules/call.js';
import type { Target, TaskScope } from '../state.js';

/** A task that registers its result. */
export interface Result {
  readonly call: Call;
  /** Whether it reports a change when it succeeds. Undefined if that depends on the host. */
  readonly changes: true | undefined;
  /** The `stat` of a file that every node has. */
  readonly found: unknown;
}

/** What the value of a variable says about: the cordon of a node, or else anything in the cluster, or else only its host. */
export type Source = 'cordon' | 'cluster' | 'host';

export interface Reading {
  /** The expressions that have a stand-in, in the order of the stand-ins. */
  readonly expressions: string[];
  readonly results: Map<string, Result>;
  /** Of each result and fact. `choice`: it follows from what the operator sets. */
  readonly sources: Map<string, Source | 'choice'>;
  /** The facts that have only been given literal Booleans. */
  readonly flags: Set<string>;
  /** The hosts of the plays that have shown them to be nodes. */
  readonly nodeLists: Set<NodeRef>;
  /** The groups that tasks have made, and whether each may have several hosts. */
  readonly groups: Map<string, boolean>;
  labels: number;
  /** A cordon has run under a condition, which later conditions may repeat in other words. */
  hasOptionalCordon: boolean;
}

export interface Play {
  /** The variables that say whether a task has notified each topic, since the handlers have last run. */
  readonly notifiers: Map<string, Set<string>>;
  /** The names that its tasks have registered. */
  readonly registered: Set<string>;
  /** The variables of all notifications. */
  readonly notifications: Set<string>;
  /** The steps that not all hosts of a batch run together. */
  readonly limited: Map<StepPart, Limit>;
  readonly hasSerial: boolean;
  /** It asks for `--limit`. */
  needsLimit: boolean;
}

/** From the narrowest: one host of the play, one host of each batch, or some hosts at a time. */
const LIMITS = ['one', 'one-of-batch', 'some'] as const;
export type Limit = (typeof LIMITS)[number];

/** Where a task stands. */
export interface Position {
  readonly reading: Reading;
  readonly play: Play;
  readonly scope: TaskScope;
  readonly target: Target;
  /** The labels for the ends of the host, the play and the role, and for a failure. */
  readonly exits: { readonly host: number; readonly play: number; readonly role?: number; readonly failure: number };
  /** The conditions that the branches around it have tested. */
  readonly tested: ReadonlySet<string>;
  /** The nodes of the loops around it, by their stand-ins. */
  readonly nodes: ReadonlyMap<string, NodeRef>;
  /** The stand-in and the variable of the innermost loop over nodes. */
  readonly item?: { readonly standIn: string; readonly variable: string } | undefined;
}

export function limitHosts(parts: readonly Part[], limit: Limit, { play: { limited } }: Position): void {
  for (const step of stepsIn(parts)) limited.set(step, LIMITS.find((one) => one === limit || one === limited.get(step))!);
}

export const newLabel = ({ reading }: Pick<Position, 'reading'>): number => ++reading.labels;

export const jump = (label: number): Part => ({ kind: 'jump', label });

export const block = (label: number, body: readonly Part[]): Part => ({ kind: 'block', label, body });

export const failing = ({ exits }: Position): Part[] => [assign(STATUS, FAILURE), jump(exits.failure)];

export const stepAt = (effect: NodeEffect, node: NodeRef | undefined, at: FileSpan): StepPart => ({
  kind: 'step',
  effect,
  node,
  at: placeAt(at),
  canFail: false,
});
