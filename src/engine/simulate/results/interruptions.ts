/** Where the runs of a plan are blocked, and which of its calls of the API fail. */
import { uniqueBy } from '../../../model/collections.js';
import type { Stuck, Timeline } from '../../../model/timeline.js';
import { worded, identityText } from '../../../model/wording.js';
import type { Run } from '../engine/run.js';
import type { Exploration } from '../explore/explore.js';
import type { PlanBlocker } from '../plan/blockers.js';

/** The blockers of all runs, each once. Those of the likely run come first. */
function collect({ likely, runs, exhaustive }: Exploration, blockersOf: (run: Run) => readonly PlanBlocker[]): Stuck[] {
  const all = uniqueBy([likely, ...runs].flatMap(blockersOf), ({ step, gate }) => `${step.id} ${gate}`);
  return all.map(({ step, gate, why, since, place, failed }): Stuck => {
    const isIn = (run: Run): boolean =>
      blockersOf(run).some((other) => !other.isPossible && other.step.id === step.id && other.gate === gate);
    return {
      step: step.id,
      gate,
      why: worded(why).message,
      identity: identityText(worded(why)),
      since,
      certainty: exhaustive && runs.every(isIn) ? 'certain' : isIn(likely) ? 'likely' : 'possible',
      place,
      ...(failed && { failed }),
    };
  });
}

export function interruptionsOf(exploration: Exploration): Pick<Timeline, 'stuck' | 'failedCalls'> {
  const [stuck] = collect(exploration, (run) => (run.stuck ? [run.stuck] : []));
  const calls = collect(exploration, (run) => run.failedCalls ?? []);
  return { ...(stuck && { stuck }), ...(calls.length > 0 && { failedCalls: uniqueBy(calls, ({ why }) => why) }) };
}
