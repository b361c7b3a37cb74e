/** What a platform's `terraform.ts` implements for each type of resource. */
import type { Inventory } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import type { RunbookProblem } from '../runbook.js';
import type { StepDocument } from '../../../model/step-document.js';
import { passive, type ResourceChange } from './plan.js';
import { isAmong } from './values.js';

export type Problem = Pick<RunbookProblem, 'severity' | 'message' | 'advice'>;

/** What the change of one resource does to a cluster. Messages follow the resource's address. */
export interface Outcome {
  /** An upgrade that precedes the changes of other resources. */
  readonly controlPlane?: StepDocument;
  /** The steps of this resource precede that upgrade. */
  readonly upgradesLast?: boolean;
  /** In order. */
  readonly steps?: readonly StepDocument[];
  readonly problems?: readonly Problem[];
  /** What goes on after Terraform has returned, as a noun phrase. */
  readonly outlastsApply?: string | undefined;
  /** The attributes that change and do not concern nodes, but are not simulated. */
  readonly unread?: readonly string[];
}

export interface Surroundings {
  readonly inventory: Inventory;
  /** All resources of the plan, including those that do not change. */
  readonly resources: readonly ResourceChange[];
}

export interface ResourceModel {
  /** Space-separated. */
  readonly types: string;
  /** The name of the cluster that a resource says it belongs to. */
  readonly clusterOf?: (values: unknown) => string | undefined;
  readonly read: (change: ResourceChange, surroundings: Surroundings) => Outcome;
}

export const has = ({ actions }: ResourceChange, action: ResourceChange['actions'][number]): boolean => actions.includes(action);

export const changesAny = ({ changed }: ResourceChange, attributes: string): boolean => changed.some((path) => isAmong(path, attributes));

export const SUPPRESS = 'review the change, then suppress this finding with a reason';

export const matchesNoNode = (change: ResourceChange, reason: string): Problem => ({
  severity: 'error',
  message: `${passive(change)}, but ${reason}, so it is not simulated`,
  advice: 'collect the cluster again; if the resource has none of its nodes, suppress this finding',
});

/** `how` completes "is", and `cause` is a noun phrase. */
export const forcedReplacement = (how: string, cause: string): Problem => ({
  severity: 'info',
  message: `is ${how}: ${cause} forces the replacement`,
  advice: 'to move the pods gradually, add a second resource first, drain the old nodes, and remove this resource in a later apply',
});

/** Reports the settings of a rollout whose values are hidden or not simulated. */
export function unsimulatedSettings(paths: readonly string[]): Problem[] {
  const message = `is simulated without ${firstOf(paths, 5)}, which can change how its nodes are replaced`;
  return paths.length === 0 ? [] : [{ severity: 'warning', message, advice: SUPPRESS }];
}

/** Reports the changed attributes other than the `known` ones. */
export function unknownChanges({ changed }: ResourceChange, known: string): Problem[] {
  const others = changed.filter((path) => !isAmong(path, known));
  const message = `changes ${firstOf(others, 5)}, which may disrupt nodes and is not simulated`;
  return others.length === 0 ? [] : [{ severity: 'error', message, advice: SUPPRESS }];
}
