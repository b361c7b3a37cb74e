/**
 * A branch that is not simulated may end with `return`, `break`, `continue` or the `exit` of a child process. The steps up to the
 * target of that jump are then conditional too, although they are outside of the condition.
 */
import { isDrain, mayPrepare } from '../conditional-steps.js';
import { leavesOf } from '../groups.js';
import { type Frame, isLoop, type PossibleJump } from './failures/history.js';
import type { Discarded } from './joins.js';
import { report, type State } from './state.js';
import { stopsHost } from './steps.js';

/** The outermost frame that a jump leaves. An `exit` of the runbook itself has none, because nothing follows it. */
function targetOf({ kind, levels }: NonNullable<State['jump']>, from: Frame): Frame | undefined {
  let loops = 0;
  for (let frame = from; frame.parent; frame = frame.parent) {
    const { parent } = frame;
    if (parent.processDepth < from.processDepth) return parent;
    if (kind === 'return' && parent.node.type === 'Command') return parent;
    if (!isLoop(parent) || ++loops < levels) continue;
    if (kind === 'break') return parent;
    if (kind === 'continue') return frame;
  }
  return undefined;
}

/** Records the jump of a discarded branch, unless it reports a failure that the caller checks. */
export function notePossibleJump(state: State, { jump, status }: State, possible: Omit<PossibleJump, 'target'>): void {
  const { frame } = state;
  if (!jump || !frame || state.failure || state.fails || state.isTentative) return;
  if (status && (state.isTested || state.options.has('errexit'))) return;
  const target = targetOf(jump, frame);
  if (target) frame.possibleJumps = [...(frame.possibleJumps ?? []), { ...possible, target }];
}

/** The values of a discarded branch are joined with those of the simulated one where its jump ends. */
export function noteArrival({ frame, fails }: State, discarded: Discarded): void {
  const target = frame && !fails && targetOf(discarded.state.jump!, frame);
  if (target && target.processDepth === frame.processDepth) target.arrivals = [...(target.arrivals ?? []), discarded];
}

function reportJump(state: State, { at, advice, skipped }: PossibleJump): void {
  const leavesDrained = skipped.some(isDrain) && !skipped.some((step) => stopsHost(step) || step.document.action === 'uncordon');
  if (!leavesDrained && !skipped.some(mayPrepare)) return;
  const message = 'this condition is known only at run time: the steps that it may skip are simulated';
  report(state, 'info', message, { advice, branch: skipped.map((step) => step.at), maySkipDrain: leavesDrained }, at);
}

/** Call it when a frame ends. The steps of the frame start at the index `first`. */
export function followPossibleJumps(state: State, frame: Frame, first: number): void {
  const { parent, possibleJumps } = frame;
  if (!possibleJumps && !parent?.possibleJumps) return;
  for (const { skipped } of parent?.possibleJumps ?? []) skipped.push(...leavesOf(state.steps.slice(first)));
  for (const jump of possibleJumps ?? []) {
    if (jump.target === frame) reportJump(state, jump);
    else if (parent && !parent.possibleJumps?.some(({ at }) => at.file === jump.at.file && at.start === jump.at.start))
      parent.possibleJumps = [...(parent.possibleJumps ?? []), jump];
  }
}
