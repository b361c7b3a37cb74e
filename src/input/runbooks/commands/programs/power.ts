/** The readings of calls that act on whole machines. */
import { type Footprint, UNKNOWN_FOOTPRINT } from '../../../../model/footprint.js';
import { parsePower, powerChange, type PowerVerb } from '../../../../model/power.js';
import { omit } from '../../../../model/values.js';
import type { Statement } from '../../footprints/statement.js';
import { described, hostStep, type Reading, READ_ONLY, UNKNOWN } from '../program.js';

const BEYOND_HOST: Footprint = { ...UNKNOWN_FOOTPRINT, calls: ['unknown'] };

export function onMachines(machines: readonly string[], verb: PowerVerb): Reading {
  if (machines.length === 0) return { ...UNKNOWN, ...(verb !== 'starts' && { looksDisruptive: true }) };
  const change = powerChange(verb);
  const description = change.erases
    ? 'reimages a machine that may not join the cluster again'
    : 'controls a machine that is not known to be a node';
  return { effect: { kind: 'power', machines, ...change }, description, footprint: BEYOND_HOST, takesStatement: true };
}

const onOwnHost = (verb: PowerVerb, isController: boolean): Reading => ({
  ...hostStep(omit(powerChange(verb).document, ['async'])),
  ...(isController && { mayRunOnController: true }),
});

/** Work that is not simulated acts on one host, or else on hosts that are not known. */
function disruption(description: string, { machines, isOnOwnHost }: Statement): Reading {
  const reading: Reading = { ...described(description, true), takesStatement: true };
  if (isOnOwnHost) return { ...reading, footprint: UNKNOWN_FOOTPRINT };
  const [machine = '*', ...others] = machines;
  const isOneHost = others.length === 0 && !/^@|[*?[]/.test(machine);
  return isOneHost
    ? { ...reading, footprint: UNKNOWN_FOOTPRINT, host: machine.replace(/^.*@/, '') }
    : { ...reading, footprint: BEYOND_HOST };
}

/** What the table of programs says about a call. */
export function readingOfStatement(statement: Statement): Reading {
  const { does = '', disrupts, machines, isOnOwnHost, isController, isOnlyName, unknownFlags } = statement;
  // Not every program reads this option once it has a target.
  if (unknownFlags.includes('--help') && machines.length === 0 && !isController) return { ...READ_ONLY, footprint: {} };
  const { verb } = parsePower(does) ?? {};
  if (verb === undefined) return disrupts === undefined ? { effect: { kind: 'inert' } } : disruption(disrupts, statement);
  const reading = isOnOwnHost ? onOwnHost(verb, isController) : onMachines(machines, verb);
  const isSimulated = reading.effect.kind !== 'unknown';
  return { ...reading, ...(isSimulated && unknownFlags.length > 0 && { unknownFlags }), ...(isOnlyName && { isOnlyName }) };
}
