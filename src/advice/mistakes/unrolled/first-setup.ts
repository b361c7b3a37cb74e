/** Tells the installation of a new cluster or node from maintenance. Only a snapshot shows whether the hosts are nodes already. */
import { hasTrait } from '../../../model/actions.js';
import { callsOf } from '../../../model/effects.js';
import { memoize } from '../../../model/memoize.js';
import { samePlace } from '../../../model/place.js';
import type { UnrolledPlan, Turn } from './turns.js';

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

/** Whether the line of the work also prepares the host on which a later step creates a cluster. Other hosts may be nodes of another one. */
export function isFirstSetup({ inventory, turns, turnsOn }: UnrolledPlan, work: Turn): boolean {
  const [founding] = inventory.assumed ? foundingOf(turns) : [];
  if (!founding || work.index >= founding.index) return false;
  return founding.nodes.some((node) => turnsOn(node).some(({ step }) => samePlace(step.at, work.step.at)));
}
