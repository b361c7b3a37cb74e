/** The work on workers also selects control-plane nodes, which other steps maintain. */
import { nodeNames } from '../../../kubernetes/procedure/site.js';
import { WRONG_ORDER } from '../../../model/mistake-rules.js';
import type { Step } from '../../../model/plan.js';
import { mapSequences } from '../../catalogue/fresh-checks.js';
import { mapSteps } from '../../catalogue/recovery.js';
import { loopAround, placeOfHosts, warningOf } from '../suspect.js';
import { type Fault, type PlanRule, stepRule, type Visit } from '../unrolled/visits.js';
import { disrupts, hasServer, isServer, type Turn } from '../unrolled/turns.js';

const loopOf = ({ plan }: Visit, turn: Turn): object | undefined =>
  loopAround(plan, turn) ?? turn.groups.find(({ kind }) => kind === 'each');

const turnsInLoop = (visit: Visit, own: Turn): Turn[] =>
  visit.turns.filter((turn) => turn.nodes.length > 0 && loopOf(visit, turn) === loopOf(visit, own));

const hasWorkers = (visit: Visit, turns: readonly Turn[]): boolean =>
  turns.some(({ step, nodes }) => disrupts(step) && nodes.some((node) => !isServer(visit.inventory, node)));

/** The work on the same control-plane nodes in a loop that has no workers. */
function ownMaintenance(visit: Visit): Turn[] {
  const { inventory, turnsOn, work } = visit;
  const onServers = work.nodes.filter((node) => isServer(inventory, node)).flatMap(turnsOn);
  const elsewhere = onServers.filter((turn) => disrupts(turn.step) && loopOf(visit, turn) && loopOf(visit, turn) !== loopOf(visit, work));
  return elsewhere.filter((turn) => !hasWorkers(visit, turnsInLoop(visit, turn)));
}

/** A second loop over all nodes may do other work on purpose. */
function selectedAgain(visit: Visit): Fault {
  const { inventory, work } = visit;
  const own = ownMaintenance(visit);
  const maintained = new Set(own.flatMap((turn) => turnsInLoop(visit, turn)).flatMap(({ nodes }) => nodes));
  const again = turnsInLoop(visit, work);
  const ids = new Set(again.flatMap(({ groups, step }) => [step, ...groups].map(({ id }) => id)));
  const narrowed = (step: Step): Step => {
    if (!ids.has(step.id) || !('nodes' in step) || !step.nodes) return step;
    return { ...step, nodes: { names: nodeNames(inventory, step.nodes).filter((node) => !maintained.has(node)) } };
  };
  const hasNodes = (step: Step): boolean => !ids.has(step.id) || !('nodes' in step) || step.nodes?.names.length !== 0;
  const kindOf = ({ step }: Turn): string => `${step.action} ${step.component}`;
  const isRepeated = own.some((turn) => turn.step.action !== 'drain' && again.some((other) => kindOf(other) === kindOf(turn)));
  const fault = 'selects the control-plane nodes together with the workers';
  return {
    rule: WRONG_ORDER,
    place: placeOfHosts(visit, work),
    message: `this ${fault}, although other steps maintain them`,
    fault,
    repair: 'select only the workers here',
    restructure: (steps) => mapSequences(mapSteps(steps, narrowed), (sequence) => sequence.filter(hasNodes)),
    ...warningOf(isRepeated ? 'typical' : 'some', 'the control-plane nodes are maintained again, without their own precautions'),
  };
}

const selectsServersAgain = (visit: Visit): boolean =>
  disrupts(visit.work.step) &&
  hasServer(visit, visit.work) &&
  loopOf(visit, visit.work) !== undefined &&
  ownMaintenance(visit).length > 0 &&
  hasWorkers(visit, turnsInLoop(visit, visit.work));

export const OWN_ROLE: PlanRule = stepRule((visit) => (selectsServersAgain(visit) ? selectedAgain(visit) : undefined));
