/** Skips the iterations of a polling loop that only count, so that a long wait costs few operations. */
import { type Loop, runBody } from '../loop-forms.js';
import { fork, type State } from '../state.js';

/** No more iterations than this are skipped at once. */
const MAX_SKIPPED = 4096;

/** What one iteration adds to the clock and to each variable that it changes. NaN for a variable that is no number. */
export interface Progress {
  readonly seconds: number;
  readonly counters: readonly (readonly [name: string, step: number])[];
}

/** The progress since an earlier copy of a state. */
export function progressSince(state: State, before: State): Progress {
  const changed = [...state.variables].filter(([name, value]) => before.variables.get(name) !== value);
  const counters = changed.map(([name, value]) => [name, Number(value) - Number(before.variables.get(name))] as const);
  return { seconds: state.seconds - before.seconds, counters };
}

/** Whether the end of a loop can be found by bisection. A counter could jump past a test for equality in its `text`. */
export function isMonotonic({ items }: Loop, text: string, { counters }: Progress): boolean {
  const length = items?.length;
  const isTestedForEquality = (name: string): boolean => new RegExp(`\\b${name}[}"+ -]*(?:-eq|-ne|==|!=| = )`).test(text);
  return counters.every(
    ([name, step]) => Number.isInteger(step) && /^\w+$/.test(name) && (length !== undefined || !isTestedForEquality(name)),
  );
}

function advance(state: State, { seconds, counters }: Progress, iterations: number): void {
  state.seconds += seconds * iterations;
  for (const [name, step] of counters) state.variables.set(name, `${Number(state.variables.get(name)) + step * iterations}`);
}

/** Advances a loop that has entered the iteration `index` to shortly before its end. Returns the number of skipped iterations. */
export function skipIterations(state: State, loop: Loop, index: number, progress: Progress): number {
  let skipped = 0;
  for (let stride = MAX_SKIPPED / 2; stride >= 1; stride /= 2) {
    const trial = fork(state);
    advance(trial, progress, skipped + stride);
    if (!runBody(trial, loop) && loop.enter(trial, index + skipped + stride + 1) !== false) skipped += stride;
  }
  advance(state, progress, skipped);
  return skipped;
}
