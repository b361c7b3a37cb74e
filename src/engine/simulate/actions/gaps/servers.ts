/** The gap of a step on a server outside the cluster. */
import { hasTrait } from '../../../../model/actions.js';
import { machinesOf } from '../../../../model/machines.js';
import { type Account, gapAt } from './gap.js';

/** The input does not show which process of a server the cluster needs. */
export const serverGaps: Account = ({ population, before }, step, { hosts }) => {
  if (!hasTrait(step.action, 'restartsProcess') && !step.affects?.components?.length) return [];
  const server = (step.affects?.nodes ?? hosts).find((name) => population.hosts.get(name)?.isServer && !machinesOf(before).has(name));
  if (server === undefined) return [];
  const remediation = `if ${server} stops serving meanwhile, describe the step as a reboot of that duration`;
  return [gapAt(step, 'action', 'server-process', `acts on a process of ${server}, which is not simulated`, remediation)];
};
