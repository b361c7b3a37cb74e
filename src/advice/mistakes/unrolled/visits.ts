/** Turns the faults of single turns into suspects, one for each step. */
import { restoresEtcd } from '../../../model/effects.js';
import { type ActionStep, actionsOf } from '../../../model/plan.js';
import { compareReach, type Suspect } from '../suspect.js';
import { isFirstSetup, isInTeardown } from './first-setup.js';
import { hasServer, type Turn, type UnrolledPlan } from './turns.js';
import { asCallersFault } from './upstream.js';

/** A piece of work in its plan. */
export interface Visit extends UnrolledPlan {
  readonly work: Turn;
}

/** A restore of etcd needs all members and API servers stopped together. */
export const isStoppedForRestore = ({ work, plan }: Visit): boolean =>
  work.step.operation === 'stop' && actionsOf(plan.steps).some(restoresEtcd);

/** Its finding is about the work, unless it names another step. */
export type Fault = Omit<Suspect, 'step' | 'work'> & Partial<Pick<Suspect, 'step'>>;

/** Of several faults of one turn, the one that harms most clusters is reported. */
function faultAt(visit: Visit, faultsOf: (visit: Visit) => readonly (Fault | undefined)[]): Fault | undefined {
  const { step } = visit.work;
  if (step.pool || step.fault || isFirstSetup(visit, visit.work) || isInTeardown(visit, visit.work)) return undefined;
  const faults = faultsOf(visit).filter((fault) => fault !== undefined);
  const [strongest] = faults.toSorted(compareReach);
  return strongest && asCallersFault(strongest, visit);
}

/** A step in a loop has one fault for the control-plane nodes and one for the workers. The former asks for more, so it comes first. */
export function suspectsAt(
  { plan, inventory, turns, turnsOn }: UnrolledPlan,
  works: readonly Turn[],
  faultsOf: (visit: Visit) => readonly (Fault | undefined)[],
): Suspect[] {
  const ofServers = new Map<ActionStep, Suspect>();
  const ofOthers = new Map<ActionStep, Suspect>();
  for (const work of works) {
    const visit = { plan, inventory, turns, turnsOn, work };
    const found = hasServer(visit, work) ? ofServers : ofOthers;
    const earlier = found.get(work.step);
    // An unread line may make up for the first iteration alone.
    if (earlier && !earlier.unread) continue;
    const fault = faultAt(visit, faultsOf);
    if (fault && !(earlier && fault.unread)) found.set(work.step, { step: work.step, work: work.step, ...fault });
  }
  return [...ofServers.values(), ...ofOthers.values()];
}

export type PlanRule = (plan: UnrolledPlan) => Suspect[];

/** A rule for a step that is wrong in itself, whatever precedes or follows it. */
export const stepRule =
  (faultOf: (visit: Visit) => Fault | undefined): PlanRule =>
  (plan) =>
    suspectsAt(plan, plan.turns, (visit) => [faultOf(visit)]);
