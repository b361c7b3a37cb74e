import { createAddedTest, type Extent } from '../../advice/compare.js';
import { workloadsNamed } from '../../kubernetes/dependencies/selected-pods.js';
import { type Harm, isTolerated } from '../../model/decision.js';
import { type Inventory, isControlPlaneNode } from '../../model/inventory.js';
import { lazy, memoize } from '../../model/memoize.js';
import type { Plan } from '../../model/plan.js';
import type { NodeMaintenance } from '../../model/work.js';
import { mapSteps } from '../../advice/catalogue/recovery.js';
import { buildPopulation } from '../../engine/simulate/nodes/build-population.js';
import { type Limit, limitsOf } from '../../engine/simulate/plan/disruption-limits.js';
import { limitsOfAlternatives } from './alternatives.js';
import type { ClusterWithPolicy } from '../cluster-with-policy.js';
import { type GeneratedPlan, loadPlan, planText } from '../plans.js';
import { type WaveLayout, buildWaveSteps, parseWaveIndex } from './wave-steps.js';
import { outcomeOf, type QuickOutcome } from '../what-if.js';

/** How many pods may be down at once. A workload whose downtime the user tolerates is limited only by its disruption budget. */
export const limitsUnderPolicy = memoize(({ inventory, toleratesAnyDowntime }: ClusterWithPolicy): readonly Limit[] =>
  [...limitsOf(inventory), ...limitsOfAlternatives(inventory)].filter(({ isBudget, workload }) => {
    const own = isBudget || !workload ? [] : workloadsNamed(inventory, workload.label);
    return own.length === 0 || !own.every(toleratesAnyDowntime);
  }),
);

/** A plan that maintains one node at a time. Workers go first, so that a bad patch shows before it reaches the control plane. */
export function serialPlan(inventory: Inventory, work: NodeMaintenance, nodes: readonly string[]): Plan {
  const layout = [false, true].flatMap((isControlPlane) =>
    nodes.flatMap((name) => (isControlPlaneNode(inventory, name) === isControlPlane ? [[name]] : [])),
  );
  return loadPlan(inventory, planText('waves', buildWaveSteps(inventory, work, layout))).plan;
}

/** Makes every drain of a plan give up after an hour and continue, so that one simulation finds all nodes whose drain is blocked. */
const withDrainTimeouts = (plan: Plan): Plan => ({
  ...plan,
  steps: mapSteps(plan.steps, (step) =>
    step.kind === 'action' && step.action === 'drain' ? { ...step, onFailure: 'continue', flags: { ...step.flags, timeout: '1h' } } : step,
  ),
});

export const runSerialTrial = (assessor: ClusterWithPolicy, work: NodeMaintenance, nodes: readonly string[]): QuickOutcome =>
  outcomeOf(assessor, withDrainTimeouts(serialPlan(assessor.inventory, work, nodes)), { scenarios: 'likely' });

/** A disruption or a blocked step that occurs when nodes are maintained together, but not with one node at a time. */
export interface WaveRegression {
  /** The index of the wave of nodes during which the added harm or the blocked step begins. */
  readonly wave: number;
  /** What limits the wave, as a noun phrase such as "the availability of shop/web". */
  readonly obstacle: string;
  /** Pods stay Pending or a step is blocked. The search takes this for a lack of room on the remaining nodes. */
  readonly isCapacity: boolean;
}

export interface WavesTrial extends QuickOutcome {
  readonly generated: GeneratedPlan;
  /** When each wave starts, followed by the end of the last wave. */
  readonly starts: readonly number[];
  readonly regressions: readonly WaveRegression[];
}

const extentOf = ({ kind, target, accepted, result, lasts }: Harm): Extent & { readonly topic: string } => ({
  topic: `${kind} ${target} ${accepted?.result ?? result} ${lasts === null}`,
  lasts,
});

/**
 * Returns a test for whether a disruption differs in kind or target from all `known` ones, or lasts longer. Frequency does not count. A
 * tolerated disruption is never new. An ignored one can be, since an ignore entry only hides a finding.
 */
export function createNewHarmTest(known: readonly Harm[]): (harm: Harm) => boolean {
  const isAdded = createAddedTest(known.map(extentOf), ({ topic }) => topic);
  return (harm) => !isTolerated(harm) && isAdded(extentOf(harm));
}

export function describeObstacle({ kind, target, message, heldBy }: Harm): string {
  if (heldBy) return `the termination of the pods of ${target}`;
  if (kind === 'pods-pending') return `the room for the pods of ${target}`;
  if (kind === 'drain-blocked') return `the PodDisruptionBudget of ${target}`;
  return target === '' ? `the risk that ${message}` : `the availability of ${target}`;
}

/** When each wave starts. A wave that the plan never reaches starts at its end. */
function findWaveStarts({ run: { steps, end } }: QuickOutcome, count: number): number[] {
  const starts = new Map<number, number>();
  for (const { id, from } of steps) starts.getOrInsertComputed(parseWaveIndex(id), () => from);
  // The simulation merges the rounds of a loop over equivalent nodes, which take equally long.
  for (const { id, rounds = 1 } of steps.filter((step) => /^drain-\d+-to-/.test(step.id))) {
    const first = parseWaveIndex(id);
    const [from, to] = [starts.get(first)!, starts.get(first + rounds) ?? end];
    for (let round = 1; round < rounds; round++) starts.set(first + round, from + Math.round(((to - from) * round) / rounds));
  }
  return Array.from({ length: count + 1 }, (_, index) => starts.get(index) ?? end);
}

/** Returns a function that simulates waves of nodes, and finds the disruptions that one node at a time would not cause (`isNew`). */
export function createWavesSimulator(
  assessor: ClusterWithPolicy,
  work: NodeMaintenance,
  nodes: readonly string[],
  isNew: (harm: Harm) => boolean,
): (layout: WaveLayout) => WavesTrial {
  const { inventory } = assessor;
  // A partial plan uses the simulated nodes and workloads of the complete plan, so that pods are placed the same way in both.
  const population = lazy(() => buildPopulation(inventory, serialPlan(inventory, work, nodes)));
  return (layout) => {
    const generated = loadPlan(inventory, planText('waves', buildWaveSteps(inventory, work, layout)));
    const trial = outcomeOf(assessor, generated.plan, {
      scenarios: 'likely',
      population: layout.flat().length === nodes.length ? undefined : population(),
    });
    const starts = findWaveStarts(trial, layout.length);
    const { stuck } = trial.run;
    const firstParallel = layout.findIndex((wave) => wave.length > 1);
    const regressions = layout.flatMap((_, index): WaveRegression[] => {
      // Waves before the first with several nodes cannot be worse than maintaining one node at a time.
      const harms =
        firstParallel < 0 || index < firstParallel
          ? []
          : trial.decide(starts[index], index === layout.length - 1 ? undefined : starts[index + 1]).harms;
      return harms.flatMap((harm) =>
        !isNew(harm)
          ? []
          : { wave: index, obstacle: describeObstacle(harm), isCapacity: harm.kind === 'pods-pending' || harm.kind === 'drain-blocked' },
      );
    });
    const halt = stuck && {
      wave: parseWaveIndex((trial.run.steps.at(-1) ?? stuck.step).id),
      obstacle: 'the room for the evicted pods',
      isCapacity: true,
    };
    return { ...trial, generated, starts, regressions: halt ? [...regressions, halt] : regressions };
  };
}
