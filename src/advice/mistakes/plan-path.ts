/** Runs the checker on the path that a plan has on its cluster, and turns what it finds into suspects. */
import { checkProcedure, type Proof } from '../../engine/checker/check.js';
import type { Fault, Outcome } from '../../engine/checker/outcomes.js';
import { memoize } from '../../model/memoize.js';
import type { Procedure } from '../../model/procedure.js';
import { credentialRelations, describeIgnoredCredentials, describeUnloadedCredentials } from './faults/credentials.js';
import { describeIgnoredDrain, describeUndrained } from './faults/drain.js';
import { describeEarlyUncordon } from './faults/early-uncordon.js';
import type { Describe, Found } from './faults/found.js';
import { APPLY_ON_SERVER, describeIgnoredInstaller, describeOmittedInstaller, installerRelations } from './faults/installer.js';
import { describeDeadMember, etcdMemberRelations } from './faults/leave-etcd.js';
import { describeUncheckedMember, memberRelations } from './faults/member-health.js';
import { describeUncheckedNode, FAULTY_NODE_WAIT } from './faults/node-health.js';
import { describeUnawaitedReboot } from './faults/reboot.js';
import { describeOldData, describeRunningMember, restoreRelations } from './faults/restore-order.js';
import { describeUncheckedStore, storeRelations } from './faults/store-members.js';
import { describeTooMany } from './faults/too-many.js';
import { describeNotUndone, holdRelations } from './faults/undo.js';
import { describeEarlyKubelet, describeOmittedServers, upgradeRelations } from './faults/upgrade-order.js';
import { MODULE_WAIT } from './steps/drain-module.js';
import { DRAIN_OPTIONS } from './steps/drain-options.js';
import { OWN_ROLE } from './steps/own-role.js';
import { procedureOfPlan, type Relations } from './unrolled/procedure.js';
import type { Turn, UnrolledPlan } from './unrolled/turns.js';
import { type PlanRule, suspectsAt } from './unrolled/visits.js';

const RELATIONS: readonly Relations[] = [
  holdRelations,
  memberRelations,
  storeRelations,
  upgradeRelations,
  installerRelations,
  credentialRelations,
  restoreRelations,
  etcdMemberRelations,
];

/** These are faults of the step that should have protected the work. */
const OF_ATTEMPT: readonly Fault[] = ['drain-ignored', 'all-drained', 'installer-failure-ignored', 'credentials-failure-ignored'];

export interface PlanProof {
  readonly procedure: Procedure;
  readonly proof: Proof;
  /** In the order of the plan. */
  readonly byWork: ReadonlyMap<Turn, readonly Found[]>;
}

export const checkPlan = memoize((plan: UnrolledPlan): PlanProof => {
  const { procedure, turnOf, waitOf } = procedureOfPlan(plan, RELATIONS);
  const proof = checkProcedure(procedure);
  function foundOf(outcome: Outcome): Found {
    const { step, attempt, fault } = outcome;
    const turns = [turnOf.get(step), attempt && turnOf.get(attempt)];
    const [work, other] = OF_ATTEMPT.includes(fault) ? turns.toReversed() : turns;
    return { outcome, work: work!, other, wait: attempt && waitOf.get(attempt) };
  }
  const found = proof.outcomes.map(foundOf).toSorted((a, b) => a.work.index - b.work.index);
  return { procedure, proof, byWork: Map.groupBy(found, ({ work }) => work) };
});

const described =
  (describe: Describe, ...faults: Fault[]): PlanRule =>
  (plan) => {
    const { byWork } = checkPlan(plan);
    const ownOf = (work: Turn): Found[] => byWork.get(work)!.filter(({ outcome }) => faults.includes(outcome.fault));
    const works = [...byWork.keys()].filter((work) => ownOf(work).length > 0);
    return suspectsAt(plan, works, (visit) => ownOf(visit.work).map((found) => describe(visit, found, byWork.get(visit.work)!)));
  };

export const RESTORE_RULES: readonly PlanRule[] = [
  described(describeRunningMember, 'member-still-runs'),
  described(describeOldData, 'data-still-there'),
];

/** In the order of their repairs. If either of two repairs removes a harm, the earlier one is reported. */
export const PLAN_RULES: readonly PlanRule[] = [
  ...DRAIN_OPTIONS,
  MODULE_WAIT,
  described(describeIgnoredDrain, 'drain-ignored'),
  OWN_ROLE,
  APPLY_ON_SERVER,
  described(describeEarlyKubelet, 'kubelet-before-server'),
  described(describeTooMany, 'concurrent', 'all-drained'),
  described(describeEarlyUncordon, 'uncordoned-early', 'uncordoned-before-return'),
  described(describeOmittedServers, 'server-omitted'),
  described(describeUnawaitedReboot, 'no-check', 'check-passes-at-once', 'reopened-unchecked'),
  described(describeUndrained, 'no-drain', 'only-cordoned', 'drained-late', 'uncordoned-early'),
  described(describeNotUndone, 'never-uncordoned', 'left-cordoned', 'other-uncordoned', 'never-released', 'released-late'),
  described(describeUncheckedMember, 'member-unchecked'),
  FAULTY_NODE_WAIT,
  described(describeUncheckedNode, 'no-check', 'check-passes-at-once', 'check-ignored'),
  described(describeUncheckedStore, 'member-unchecked'),
  described(describeOmittedInstaller, 'installer-omitted'),
  described(describeIgnoredInstaller, 'installer-failure-ignored'),
  described(describeIgnoredCredentials, 'credentials-failure-ignored'),
  described(describeUnloadedCredentials, 'credentials-not-loaded'),
  ...RESTORE_RULES,
  described(describeDeadMember, 'member-stays'),
];
