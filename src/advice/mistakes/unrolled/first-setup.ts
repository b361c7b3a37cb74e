/** Tells the installation of a new cluster or node, and a teardown, from maintenance. Only a snapshot shows whether the hosts are nodes already. */
import { hasTrait } from '../../../model/actions.js';
import { callsOf } from '../../../model/effects.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize, memoizePerKey } from '../../../model/memoize.js';
import { samePlace } from '../../../model/place.js';
import { sharesNode, type Turn, type UnrolledPlan } from './turns.js';

const founds = ({ step }: Turn): boolean => callsOf(step).some(({ foundsCluster }) => foundsCluster);

const showsRunningCluster = ({ step }: Turn): boolean =>
  (step.action !== 'add' && hasTrait(step.action, 'targetsNodeObject')) ||
  step.installer !== undefined ||
  callsOf(step).some(({ effect }) => effect.kind === 'installer-upgrade' || effect.kind === 'reset-node');

/** The turn that creates the control plane. Empty if the plan works on a cluster before that. */
const foundingOf = memoize((turns: readonly Turn[]): Turn[] => {
  const first = turns.find((turn) => founds(turn) || showsRunningCluster(turn));
  return first && founds(first) ? [first] : [];
});

/** A document that upgrades no cluster may go on to add a node. Its host is prepared by the installations that lead up to the join. */
function preparesJoin({ plan, turns }: UnrolledPlan, work: Turn): boolean {
  if (!plan.isProse || work.step.action !== 'upgrade' || turns.some(({ step }) => step.component === 'control-plane')) return false;
  const next = turns.slice(work.index).find((turn) => turn.step.action === 'add' || showsRunningCluster(turn));
  return next?.step.action === 'add' && sharesNode(next, work);
}

/** Whether the line of the work also prepares the host on which a later step creates a cluster. Other hosts may be nodes of another one. */
export function isFirstSetup(unrolled: UnrolledPlan, work: Turn): boolean {
  const { inventory, turns, turnsOn } = unrolled;
  if (inventory.assumed && preparesJoin(unrolled, work)) return true;
  const [founding] = inventory.assumed ? foundingOf(turns) : [];
  if (!founding || work.index >= founding.index) return false;
  return founding.nodes.some((node) => turnsOn(node).some(({ step }) => samePlace(step.at, work.step.at)));
}

/** It has the credentials of the kubelet, without which no boot brings the node back. */
const CREDENTIALS_FOLDER = /^\/etc\/kubernetes\/?\*?$/;

const deletesKubelet = ({ step }: Turn): boolean =>
  callsOf(step).some(({ footprint }) => footprint?.deletes?.some((path) => CREDENTIALS_FOLDER.test(path)));

const bringsBack = ({ step: { action, component, operation } }: Turn): boolean =>
  action === 'add' || action === 'uncordon' || action === 'restore' || (component === 'kubelet' && operation !== 'stop');

/** The first turn that deletes the files of a kubelet. Empty unless the plan does that on every node, and brings none back. */
const teardownOf = memoizePerKey((turns: readonly Turn[], inventory: Inventory): Turn[] => {
  const deletions = turns.filter(deletesKubelet);
  const wiped = new Set(deletions.flatMap(({ nodes }) => nodes));
  const isWhole = deletions.length > 0 && inventory.nodes.every(({ name }) => wiped.has(name));
  return isWhole && !turns.slice(deletions[0]!.index).some(bringsBack) ? [deletions[0]!] : [];
});

/** No cluster is left that later steps could protect. The deletions themselves stay questions. */
export function isInTeardown({ inventory, turns }: UnrolledPlan, work: Turn): boolean {
  const [first] = inventory.assumed ? teardownOf(turns, inventory) : [];
  return first !== undefined && work.index >= first.index;
}
