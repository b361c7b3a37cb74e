/** The checker. It compares the steps around each piece of work with one row of the table in `stages.ts`. */
import { restoresEtcd } from '../../../model/effects.js';
import { actionsOf } from '../../../model/plan.js';
import { namesInventedObject } from '../../../model/assumed-cluster.js';
import type { ActionStep } from '../../../model/plan.js';
import { compareReach, type Suspect } from '../suspect.js';
import { isFirstSetup } from './first-setup.js';
import { hasServer, isOnOtherNodes, type Procedure, type Turn } from './turns.js';
import { asCallersFault } from './upstream.js';

/** A piece of work in its procedure. */
export interface Visit extends Procedure {
  readonly work: Turn;
}

/** A restore of etcd needs all members and API servers stopped together. */
export const isStoppedForRestore = ({ work, plan }: Visit): boolean =>
  work.step.operation === 'stop' && actionsOf(plan.steps).some(restoresEtcd);

/** A cell of the table. Its finding is about the work, unless it names another step. */
export type Fault = Omit<Suspect, 'step' | 'work'> & Partial<Pick<Suspect, 'step'>>;

/** A step or a wait that is meant for a stage. Without nodes, it is for all. */
type Attempt = Pick<Turn, 'nodes'>;

/** A row of the table. A cell that is absent, or that gives no fault, is no mistake. */
export interface Stage<A extends Attempt> {
  readonly isNeeded: (visit: Visit) => boolean;
  readonly attempts: (visit: Visit) => readonly A[];
  readonly isInPlace?: (attempt: A, visit: Visit) => boolean;
  readonly missing?: (visit: Visit) => Fault | undefined;
  /** Undefined if the attempt does what the stage is for. */
  readonly tooWeak?: (attempt: A, visit: Visit) => Fault | undefined;
  readonly misplaced?: (attempt: A, visit: Visit) => Fault | undefined;
  readonly onOtherNodes?: (attempt: A, visit: Visit) => Fault | undefined;
}

/** The placeholders of a document for people do not show whether they stand for the same node. */
const isAstray = (attempt: Attempt, { plan, work }: Visit): boolean =>
  isOnOtherNodes(attempt, work) && !(plan.isProse && [...attempt.nodes, ...work.nodes].some(namesInventedObject));

/** Of several faulty attempts, the one that harms most clusters is reported, and among those the first. */
function faultOf<A extends Attempt>(stage: Stage<A>, visit: Visit): Fault | undefined {
  const faults: (Fault | undefined)[] = [];
  for (const attempt of stage.attempts(visit)) {
    if (isAstray(attempt, visit)) faults.push(stage.onOtherNodes?.(attempt, visit));
    else if (stage.isInPlace?.(attempt, visit) === false) faults.push(stage.misplaced?.(attempt, visit));
    else {
      const weakness = stage.tooWeak?.(attempt, visit);
      if (!weakness) return undefined;
      faults.push(weakness);
    }
  }
  return faults.filter((fault) => fault !== undefined).toSorted(compareReach)[0] ?? stage.missing?.(visit);
}

/** A step in a loop has one fault for the control-plane nodes and one for the workers. The former asks for more, so it comes first. */
export function check<A extends Attempt>(stage: Stage<A>): (procedure: Procedure) => Suspect[] {
  return (procedure) => {
    const ofServers = new Map<ActionStep, Suspect>();
    const ofOthers = new Map<ActionStep, Suspect>();
    const { plan, inventory, turns, turnsOn } = procedure;
    for (const work of turns) {
      const visit = { plan, inventory, turns, turnsOn, work };
      const found = hasServer(procedure, work) ? ofServers : ofOthers;
      const earlier = found.get(work.step);
      // An unread line may make up for the first iteration alone.
      const isSettled = earlier !== undefined && !earlier.unread;
      if (work.step.pool || work.step.fault || isSettled || isFirstSetup(procedure, work) || !stage.isNeeded(visit)) continue;
      const own = faultOf(stage, visit);
      const fault = own && asCallersFault(own, visit);
      if (fault && !(earlier && fault.unread)) found.set(work.step, { step: work.step, work: work.step, ...fault });
    }
    return [...ofServers.values(), ...ofOthers.values()];
  };
}
