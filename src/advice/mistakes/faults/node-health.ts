/** Checked before the next: nothing sees a node Ready after a boot or an upgrade of its kubelet. */
import { upgradesKubelet } from '../../../engine/judge/facts/drain-protection.js';
import { EARLY_POLLS } from '../../../model/gate-command.js';
import { findNode } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Gate } from '../../../model/plan.js';
import { pausedAndChecked } from '../../catalogue/fresh-checks.js';
import { withGates } from '../../catalogue/recovery.js';
import { type Reach, warningOf } from '../suspect.js';
import { mayBreakNode, returnsAtOnce } from '../unrolled/effects.js';
import { isOnOtherNodes, stretchFrom, type Wait, waitsIn } from '../unrolled/turns.js';
import { type Fault, type PlanRule, stepRule, type Visit } from '../unrolled/visits.js';
import type { Describe } from './found.js';
import { missingWait, type WaitFault, whyEarly, wrongWait } from './waits.js';
import { SPREADS, WORDINGS } from './wordings.js';

const SEES_ONLY_HOST: readonly unknown[] = ['host-up', 'host-down', 'node-not-ready', 'lb-member-drained'] satisfies Gate[];

function withNodeCheck({ work }: Visit, fault: WaitFault, reach: Reach): Fault {
  const repair = 'wait until the node is Ready, and stop if it is not';
  return { ...fault, ...warningOf(reach, SPREADS), repair, edits: [[work.step.id, (own) => [withGates(own, ['node-ready'])]]] };
}

/** Whether another wait in the turn of the node may see what this one does not. One that is not understood does not make up for an ignored one. */
function isMadeUpFor(wait: Wait, visit: Visit): boolean {
  const waits = waitsIn(stretchFrom(visit, visit.work).stretch);
  const others = waits.filter((one) => !isOnOtherNodes(one, visit.work) && whyEarly(one) === undefined);
  const counts = ({ gate }: Wait): boolean => (typeof gate === 'object' ? wait.gate !== 'node-ready' : gate !== undefined);
  return others.some((one) => counts(one) && !SEES_ONLY_HOST.includes(one.gate));
}

function wrongNodeCheck(wait: Wait, visit: Visit, message: string): Fault {
  const { stretch } = stretchFrom(visit, visit.work);
  return withNodeCheck(visit, wrongWait(visit, stretch, wait, message, 'does not wait until the node is Ready'), 'any');
}

/** The Node keeps the status of the old kubelet for a while, so a pause comes before the check. */
function uncheckedKubelet({ turns, work }: Visit, wait: Wait | undefined, unread: Place | undefined): Fault {
  const following = turns.slice(work.index + 1).map(({ step }) => step);
  return {
    ...WORDINGS[wait ? 'check-passes-at-once' : 'no-check'],
    place: wait?.place ?? placeOf(work.step, 'action'),
    unread,
    edits: [[work.step.id, (own) => pausedAndChecked(own, ['node-ready'], following)]],
  };
}

export const describeUncheckedNode: Describe = (visit, { outcome, wait }) => {
  const { inventory, work } = visit;
  if (!mayBreakNode(work.step) || !work.nodes.some((node) => findNode(inventory, node))) return undefined;
  const early = wait && whyEarly(wait);
  if (early) return isMadeUpFor(wait, visit) ? undefined : wrongNodeCheck(wait, visit, early);
  const { stretch } = stretchFrom(visit, work);
  const missing = missingWait(visit, stretch, 'the node to be Ready');
  const hasNoWait = waitsIn(stretch).every(({ gate }) => gate === undefined);
  const isStale = outcome.fault === 'check-passes-at-once' && !outcome.undecidedAt;
  if (work.step.component === 'kubelet' && (hasNoWait || isStale)) return uncheckedKubelet(visit, wait, missing.unread);
  if (outcome.fault !== 'no-check' || returnsAtOnce(work)) return undefined;
  if (wait?.gate === 'node-ready' && isOnOtherNodes(wait, work))
    return wrongNodeCheck(wait, visit, `this wait watches ${firstOf(wait.nodes, 2)}, and not the node that restarts`);
  if (wait && !SEES_ONLY_HOST.includes(wait.gate)) return undefined;
  return withNodeCheck(visit, missing, upgradesKubelet(work.step) ? 'some' : 'typical');
};

/** A wait for Ready that also ends on NotReady, or whose failure lets the next node begin, is wrong after any work. */
export const FAULTY_NODE_WAIT: PlanRule = stepRule((visit) => {
  const isFaulty = (wait: Wait): boolean =>
    typeof wait.gate === 'object'
      ? wait.gate.command === EARLY_POLLS.notReady
      : wait.gate === 'node-ready' && whyEarly(wait) !== undefined && stretchFrom(visit, visit.work).next !== undefined;
  const wait = visit.work.waits.find((one) => isFaulty(one) && !isMadeUpFor(one, visit));
  return wait && wrongNodeCheck(wait, visit, whyEarly(wait)!);
});
