/** Corrects the first reading of a call, once the plan and the cluster show what it does. */
import type { Call } from '../../../model/effects.js';
import type { Footprint } from '../../../model/footprint.js';
import { judgeFootprint, ON_SOME_NODE } from '../footprints/judge.js';

const withoutSuspicion = (call: Call): Call => ({ ...call, looksDisruptive: false });

/** The call changes nothing that is running. */
export const asInert = (call: Call): Call => withoutSuspicion({ ...call, effect: { kind: 'inert' } });

/** Other calls or steps simulate what it does to its objects. Only a change of the network plugin may disrupt more than that. */
export const withSimulatedObjects = (call: Call): Call => (call.networkPlugin === undefined ? withoutSuspicion(call) : call);

/** The call touches no more than this, whatever its words suggest. */
export const narrowedTo = (call: Call, footprint: Footprint): Call =>
  withoutSuspicion({ ...call, footprint, risks: judgeFootprint(footprint, ON_SOME_NODE) });
