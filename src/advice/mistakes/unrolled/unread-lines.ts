/** Finds a line that was not understood, and that may be the step which a plan seems to lack. */
import { hintsIn } from '../../../input/runbooks/outline.js';
import { isSimulatedGate } from '../../../kubernetes/addons/recovery.js';
import { runsUnknownProgram } from '../../../model/effects.js';
import { isEarlyPoll, pollsApi } from '../../../model/gate-command.js';
import type { Hint, OmittedLine } from '../../../model/outline.js';
import { type Place, placeOf, samePlace } from '../../../model/place.js';
import { type UnrolledPlan, sharesNode, type Turn } from './turns.js';

const placeOfCommand = (turn: Turn | undefined): Place | undefined => turn && placeOf(turn.step, 'command');

/** The omitted lines that directly follow one of the turns. Undefined among them stands for the start of the plan. */
function linesAfter(procedure: UnrolledPlan, turns: readonly (Turn | undefined)[], accepts: (line: OmittedLine) => boolean): OmittedLine[] {
  const isLastRun = (turn: Turn): boolean => sharesNode(turn, procedure.turns.findLast(({ step }) => samePlace(step.at, turn.step.at))!);
  const follows = ({ after, isAfterLoop }: OmittedLine, turn: Turn | undefined): boolean =>
    after && turn ? samePlace(after, turn.step.at) && (!isAfterLoop || isLastRun(turn)) : !after && !turn;
  return procedure.plan.outline?.omitted.filter((line) => accepts(line) && turns.some((turn) => follows(line, turn))) ?? [];
}

/** The first such line of these kinds. */
export const omittedAfter = (
  procedure: UnrolledPlan,
  turns: readonly (Turn | undefined)[],
  ...kinds: OmittedLine['kind'][]
): Place | undefined => linesAfter(procedure, turns, ({ kind }) => kinds.includes(kind))[0]?.place;

/** The first such line of one kind whose words, if they are known, fit a step. */
export const hintedAfter = (
  procedure: UnrolledPlan,
  turns: readonly (Turn | undefined)[],
  kind: OmittedLine['kind'],
  hint: Hint,
): Place | undefined => linesAfter(procedure, turns, (line) => line.kind === kind && (line.hints?.includes(hint) ?? true))[0]?.place;

/** A line after the first of the turns that may do anything. */
export const unreadStep = (
  procedure: UnrolledPlan,
  turns: readonly (Turn | undefined)[],
  accepts = (_: Turn): boolean => true,
): Place | undefined =>
  omittedAfter(procedure, turns, 'unread') ??
  placeOfCommand(turns.slice(1).find((turn) => turn && runsUnknownProgram(turn.step) && accepts(turn)));

/** The same for a line that may undo a step. A document has other text among its commands, so only suspicious words count there. */
export function unreadUndo(procedure: UnrolledPlan, turns: readonly Turn[], hint: Hint = 'undo'): Place | undefined {
  const mayUndo = ({ step }: Turn): boolean => !procedure.plan.isProse || hintsIn(step.command ?? '').includes(hint);
  const unknown = turns.slice(1).find((turn) => runsUnknownProgram(turn.step) && mayUndo(turn));
  return hintedAfter(procedure, turns, 'unread', hint) ?? placeOfCommand(unknown);
}

/** A line after the first of the turns that waits for something unknown. */
export function unreadWait(procedure: UnrolledPlan, turns: readonly Turn[]): Place | undefined {
  const polls = turns.flatMap(({ waits }) => waits);
  const unknown = polls.find(
    ({ gate }) =>
      typeof gate === 'object' && !isSimulatedGate(procedure.inventory, gate) && !pollsApi(gate.command) && !isEarlyPoll(gate.command),
  );
  return unknown?.place ?? omittedAfter(procedure, turns, 'wait');
}
