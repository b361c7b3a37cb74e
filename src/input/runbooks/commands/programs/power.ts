/** What hypervisors, BMCs and clouds do to a machine, as steps without nodes. Where a mode is absent, both are explored. */
import type { Arguments } from '../flags.js';
import { type DeclaredFlags, type Reading, type Subcommand, UNKNOWN } from '../program.js';
import type { ActionDocument } from '../../../../model/step-document.js';

/** These return before the machine is back, and most before it has stopped. */
export const REBOOT: ActionDocument = { action: 'reboot', async: true };
export const RESET: ActionDocument = { action: 'reboot', mode: 'abrupt', async: true };
export const REQUEST_SHUTDOWN: ActionDocument = { action: 'shutdown', async: true };
export const POWER_ON: ActionDocument = { action: 'start', async: true };
/** These return once the machine is off. */
export const SHUT_DOWN: ActionDocument = { action: 'shutdown', async: false };
export const POWER_OFF: ActionDocument = { action: 'shutdown', mode: 'abrupt', async: false };
/** Nothing drains the node, or removes its etcd member. */
export const DELETE: ActionDocument = { action: 'remove', mode: 'abrupt' };

export const onMachines = (machines: readonly string[], document: ActionDocument): Reading =>
  machines.length === 0
    ? UNKNOWN
    : { effect: { kind: 'power', machines, document }, description: 'controls a machine that is not known to be a node' };

/** A subcommand that acts on the machines that its operands name, unless `machinesOf` finds them elsewhere. */
export const powerCommand = (
  document: ActionDocument,
  flags: DeclaredFlags = {},
  machinesOf = ({ operands }: Arguments): readonly string[] => operands,
): Subcommand => ({ ...flags, needsTarget: true, read: (args) => onMachines(machinesOf(args), document) });
