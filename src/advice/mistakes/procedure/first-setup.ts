/** Tells the installation of a new cluster or node from maintenance. Only a snapshot shows whether the hosts are nodes already. */
import { hasTrait } from '../../../model/actions.js';
import { callsOf } from '../../../model/effects.js';
import { memoize } from '../../../model/memoize.js';
import type { Procedure, Turn } from './turns.js';

const founds = ({ step }: Turn): boolean => callsOf(step).some(({ foundsCluster }) => foundsCluster);

const showsRunningCluster = ({ step }: Turn): boolean =>
  (step.action !== 'add' && hasTrait(step.action, 'targetsNodeObject')) ||
  step.installer !== undefined ||
  callsOf(step).some(({ effect }) => effect.kind === 'installer-upgrade' || effect.kind === 'reset-node');

/** The index of the turn that creates the control plane, or -1 if the plan works on a cluster before that. */
const foundingOf = memoize((turns: readonly Turn[]): number => {
  const first = turns.find((turn) => founds(turn) || showsRunningCluster(turn));
  return first && founds(first) ? first.index : -1;
});

/** Whether the work prepares hosts for a cluster that a later step creates. */
export const isFirstSetup = ({ inventory, turns }: Procedure, work: Turn): boolean =>
  inventory.assumed !== undefined && work.index < foundingOf(turns);
