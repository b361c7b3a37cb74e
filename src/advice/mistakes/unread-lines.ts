/** Finds a line that was not understood, and that may be the step which a plan seems to lack. */
import { isSimulatedGate } from '../../kubernetes/addons/recovery.js';
import { runsUnknownProgram } from '../../model/effects.js';
import { pollsApi } from '../../model/gate-command.js';
import type { OmittedLine } from '../../model/outline.js';
import { type Place, placeOf, samePlace } from '../../model/place.js';
import type { Pair } from '../../model/plan.js';
import type { Turn } from './turns.js';

const placeOfCommand = (turn: Turn | undefined): Place | undefined => turn && placeOf(turn.step, 'command');

/** The first omitted line of these kinds that directly follows one of the turns. Undefined among them stands for the start of the plan. */
export function omittedAfter({ plan }: Pair, turns: readonly (Turn | undefined)[], ...kinds: OmittedLine['kind'][]): Place | undefined {
  const follows = (after: Place | undefined, turn: Turn | undefined): boolean =>
    after && turn ? samePlace(after, turn.step.at) : !after && !turn;
  return plan.outline?.omitted.find(({ kind, after }) => kinds.includes(kind) && turns.some((turn) => follows(after, turn)))?.place;
}

/** A line after the first of the turns that may do anything. */
export const unreadStep = (pair: Pair, turns: readonly (Turn | undefined)[], accepts = (_: Turn): boolean => true): Place | undefined =>
  omittedAfter(pair, turns, 'unread') ??
  placeOfCommand(turns.slice(1).find((turn) => turn && runsUnknownProgram(turn.step) && accepts(turn)));

/** A line after the first of the turns that waits for something unknown. */
export function unreadWait(pair: Pair, turns: readonly Turn[]): Place | undefined {
  const polls = turns.flatMap(({ waits }) => waits);
  const unknown = polls.find(({ gate }) => typeof gate === 'object' && !isSimulatedGate(pair.inventory, gate) && !pollsApi(gate.command));
  return unknown?.place ?? omittedAfter(pair, turns, 'wait');
}
