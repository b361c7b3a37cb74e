/** The steps of a built-in model are not in the user's text. The user chooses the playbook, its hosts and its variables. */
import { NO_DRAIN, NO_WAIT, TOO_MANY, WRONG_ORDER, WRONG_WAIT } from '../../../model/mistake-rules.js';
import { samePlace } from '../../../model/place.js';
import type { Fault, Visit } from './visits.js';
import { hasServer } from './turns.js';

/** The playbook has its own waits, and its own order of the steps on a control-plane node. */
const isInternal = ({ rule }: Fault, visit: Visit): boolean =>
  rule === NO_WAIT || rule === WRONG_WAIT || (rule === WRONG_ORDER && hasServer(visit, visit.work));

/** Undefined for a fault that only the authors of that playbook could repair. A simulation still reports its harms. */
export function asCallersFault(fault: Fault, visit: Visit): Fault | undefined {
  const { plan, work } = visit;
  const play = plan.outline?.loops.find(({ upstream, steps }) => upstream && steps.some((place) => samePlace(place, work.step.at)));
  if (!play) return fault;
  if (isInternal(fault, visit)) return undefined;
  const { repair = fault.repair } = play.upstream!;
  return [NO_DRAIN, TOO_MANY, WRONG_ORDER].includes(fault.rule) ? { ...fault, repair } : fault;
}
