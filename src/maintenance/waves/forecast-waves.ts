/** Forecasts the waves of the workers by choosing one after the other, as `waves --next` does on the live cluster. */
import { countBy } from '../../model/collections.js';
import type { Members } from '../../engine/simulate/plan/disruption-limits.js';
import { type ChosenWave, chooseWave, type WaveCheck, type WaveLimit } from './choose-wave.js';
import type { WaveRegression } from './trials.js';
import type { WaveLayout } from './wave-steps.js';

export interface WavesForecast {
  /** The workers, in order of preference. */
  readonly nodes: readonly string[];
  /** How many members of each budget, quorum or workload each node has before the first wave. */
  readonly members: Members;
  readonly limitAfter: (done: number) => WaveLimit;
  readonly simulate: (layout: WaveLayout) => readonly WaveRegression[];
}

/** After this many waves have been chosen again, each further one halves the size of the later waves. That bounds the simulations. */
const MAX_CORRECTIONS = 3;

type Chosen = Pick<ChosenWave<unknown>, 'nodes' | 'limitedBy'>;

/**
 * Most proposed waves pass, so all are simulated in one run. Only the first that fails is chosen again, with a simulation for each attempt.
 * `limitedBy` has what prevents larger waves, the most frequent first.
 */
export function forecastWaves({ nodes, members, limitAfter, simulate }: WavesForecast): { layout: WaveLayout; limitedBy: string[] } {
  const waves: Chosen[] = [];
  const layout = (): WaveLayout => waves.map((wave) => wave.nodes);
  let ceiling: WaveLimit = { size: nodes.length };

  function choose(checks: readonly WaveCheck<WaveRegression>[]): Chosen {
    const done = new Set(layout().flat());
    const limit = limitAfter(done.size);
    return chooseWave({
      candidates: nodes.filter((node) => !done.has(node)),
      members,
      limit: ceiling.size < limit.size ? ceiling : limit,
      checks,
    });
  }

  for (let corrections = 1; ; corrections++) {
    const settled = waves.length;
    for (let wave = choose([]); wave.nodes.length > 0; wave = choose([])) waves.push(wave);
    // A wave of one node cannot shrink, so its harms are left for the report.
    const failure = simulate(layout()).find(({ wave }) => wave >= settled && (waves[wave]?.nodes.length ?? 1) > 1);
    if (!failure) break;
    const [failed] = waves.splice(failure.wave);
    const known = new Map<string, readonly WaveRegression[]>([[failed!.nodes.join(), [failure]]]);
    const check: WaveCheck<WaveRegression> = (some) =>
      some.length === 1
        ? []
        : known.getOrInsertComputed(some.join(), () => simulate([...layout(), some]).filter(({ wave }) => wave === failure.wave));
    const corrected = choose([check]).nodes;
    waves.push({ nodes: corrected, limitedBy: [failure.obstacle] });
    if (corrections > MAX_CORRECTIONS) ceiling = { size: Math.ceil(corrected.length / 2), reason: failure.obstacle };
    else if (failure.isCapacity && corrected.length > 1) ceiling = { size: corrected.length, reason: failure.obstacle };
  }
  const counts = countBy(
    waves.flatMap(({ limitedBy }) => [...new Set(limitedBy)]),
    (reason) => reason,
  );
  return { layout: layout(), limitedBy: [...counts].sort(([, a], [, b]) => b - a).map(([reason]) => reason) };
}
