/** The gap of a step that needs a running host. */
import { type Account, gapAt } from './gap.js';
import { NodeSet } from '../../../../model/node-set.js';
import { hasTrait } from '../../../../model/actions.js';

/** Follows the steps of one run in order, and reports a step on hosts that an earlier step has shut down. */
export function trackStoppedHosts(): Account {
  let stopped: NodeSet | undefined;
  return (_world, step, { parts, names }) => {
    const { action, mode } = step;
    if (action === 'shutdown') (stopped ??= new NodeSet()).add(parts);
    if (!stopped) return [];
    // An abrupt reboot may be a power cycle.
    const needsHost = hasTrait(action, 'restartsProcess') || (action === 'reboot' && mode !== 'abrupt');
    const fails = needsHost && !step.unwritten && parts.length > 0 && stopped.hasAll(parts);
    if (action === 'start' || action === 'add' || hasTrait(action, 'hostReturns')) stopped.remove(parts);
    return fails
      ? [gapAt(step, 'action', 'stopped-host', `cannot work: ${names[0]} is shut down at that time`, 'start the host first')]
      : [];
  };
}
