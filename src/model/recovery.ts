/** Steps that run only after a failure, such as a rollback. They never protect the plan, and are simulated apart from it. */
import type { Finding } from './finding.js';
import { leavesHost, type WorkRisk } from './footprint.js';
import type { Outline } from './outline.js';
import { type Place, samePlace } from './place.js';
import type { Step } from './plan.js';
import { identityText } from './wording.js';

export interface FailureCondition {
  /** A clause, such as `if curl fails`. */
  readonly text: string;
  readonly place: Place;
  /** It selects another branch of the plan, and is no failure. */
  readonly isBranch?: boolean;
  /** The operator selects that branch, so it is only checked for mistakes. */
  readonly isOptional?: boolean;
}

export interface Recovery {
  readonly condition: FailureCondition;
  /** The steps of the plan up to the failure, and then those of the recovery. */
  readonly steps: readonly Step[];
  /** The ids of the recovery's own steps, as they are written. */
  readonly stepIds: readonly string[];
  /** The ids of the steps that run on drained nodes, or that change only what the plan has changed. */
  readonly contained: readonly string[];
  /** For another branch: it exits before its last steps. */
  readonly endsEarly?: boolean;
  /** For an optional branch: its own loops and plays. After a failure: its own omitted lines. */
  readonly outline?: Outline | undefined;
  /** Is reported if the recovery does more harm than the plan. */
  readonly doubt: Finding;
}

/**
 * Whether a drain of its node contains the work of a recovery. It does not if the runbook goes on to the next node. Nor does it move an
 * etcd member, whose data may be in any folder of a control-plane node.
 */
export function isContainedByDrain(risks: readonly WorkRisk[], where: { onControlPlane: boolean; continues: boolean }): boolean {
  const mayChangeEtcd = where.onControlPlane && risks.some(({ kind, path }) => kind === 'unknown' || path !== undefined);
  return !where.continues && !mayChangeEtcd && !leavesHost(risks);
}

/** Whether a step or an execution is one of the written steps, or derives from one. */
export const isStepOf = (id: string, written: readonly string[]): boolean => written.includes(id.split(/[#/]/, 1)[0]!);

/** Says in a finding that it holds only after a failure, or in another branch. */
export function withCondition(finding: Finding, { text, place, isBranch }: FailureCondition): Finding {
  const [first, ...others] = finding.evidence;
  const failure = samePlace(first.place, place) ? [] : [{ place, label: isBranch ? 'known only at run time' : 'only after this failure' }];
  const harms = finding.harms?.map((harm) => ({ ...harm, message: `${text}, ${harm.message}` }));
  const message = `${text}, ${finding.message}`;
  return { ...finding, ...(harms && { harms }), identity: identityText(finding), message, evidence: [first, ...others, ...failure] };
}
