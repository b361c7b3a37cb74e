/** Groups nodes into the fewest waves that respect disruption budgets, quorums and replica counts, and verifies them by simulation. */
import { compareNames } from '../model/compare-text.js';
import { sumOf } from '../model/collections.js';
import { createUsage, type Members, type Usage } from '../simulate/plan/disruption-limits.js';
import type { WavesTrial } from './trials.js';
import type { WaveLayout } from './wave-steps.js';

export interface WaveSearch {
  /** The workers, in order of preference for the first wave, which has one node. */
  readonly nodes: readonly string[];
  /** How many members of each budget, quorum or workload each node has before the first wave. */
  readonly members: Members;
  readonly maxWave: number;
  readonly simulate: (layout: WaveLayout) => Pick<WavesTrial, 'regressions' | 'membersAfter'>;
  /** Called with the name of each disruption budget, quorum or outage that keeps nodes from being maintained together. */
  readonly onObstacle: (name: string) => void;
}

/** The largest node count for which the search for waves considers every subset, and its maximum of simulations. Our own limits. */
const MAX_SUBSET_NODES = 10;
const MAX_RUNS = 400;
/** How many times the search halves unsafe waves of nodes before it lowers the maximum size of all waves. */
const MAX_WAVE_SPLITS = 3;

export const searchWaves = (search: WaveSearch): WaveLayout =>
  search.nodes.length <= MAX_SUBSET_NODES ? searchNodeSubsets(search) : searchWaveSizes(search);

/** The name of the first disruption budget, quorum or workload that would lose too many members if `nodes` were down together. */
function exceededLimit(members: Members, nodes: readonly string[]): string | undefined {
  const usage = createUsage(members);
  for (const node of nodes) {
    const limit = usage.exceededBy(node);
    if (limit) return limit.name;
    usage.add(node);
  }
  return undefined;
}

/** Finds the fewest safe waves by branch and bound over all subsets of the nodes, which are represented as bit masks. */
function searchNodeSubsets({ nodes, members, maxWave, simulate, onObstacle }: WaveSearch): WaveLayout {
  const all = 2 ** nodes.length - 1;
  const namesBySet = Array.from({ length: all + 1 }, (_, set) => nodes.filter((_node, index) => set & (1 << index)).sort(compareNames));
  const largestFirst = [...namesBySet.keys()].slice(1).sort((a, b) => namesBySet[b]!.length - namesBySet[a]!.length || a - b);
  function isWithinLimits(set: number, placement: Members): boolean {
    const limit = exceededLimit(placement, namesBySet[set]!);
    if (limit !== undefined) onObstacle(limit);
    return limit === undefined;
  }
  const candidates = largestFirst.filter((set) => namesBySet[set]!.length <= maxWave && isWithinLimits(set, members));
  // A lower bound on the waves that each set of nodes needs. It uses the initial placement, as pods stay until their node is drained.
  const minWaves = [0];
  for (let set = 1; set <= all; set++)
    minWaves[set] = 1 + Math.min(...candidates.flatMap((wave) => ((wave & set) === wave ? minWaves[set ^ wave]! : [])));

  let best: WaveLayout = nodes.map((node) => [node]);
  let runs = 0;
  /** How often each set of nodes was unsafe as a wave. After two failures, the set and its supersets are no longer tried. */
  const failures = new Map<number, number>();
  const containsFailedSet = (wave: number): boolean => [...failures].some(([set, count]) => count > 1 && (set & wave) === set);
  function extend(layout: WaveLayout, remaining: number, placement: Members): void {
    if (remaining === 0) best = layout;
    const waves = candidates.filter((wave) => (wave & remaining) === wave && (layout.length > 0 || namesBySet[wave]!.length === 1));
    for (const wave of waves.sort((a, b) => minWaves[remaining ^ a]! - minWaves[remaining ^ b]!)) {
      if (runs >= MAX_RUNS || layout.length + 1 + minWaves[remaining ^ wave]! >= best.length) return;
      if (!isWithinLimits(wave, placement) || (namesBySet[wave]!.length > 1 && containsFailedSet(wave))) continue;
      runs++;
      const extended = [...layout, namesBySet[wave]!];
      const { regressions, membersAfter } = simulate(extended);
      if (regressions.length === 0) extend(extended, remaining ^ wave, membersAfter());
      else {
        failures.set(wave, (failures.get(wave) ?? 0) + 1);
        onObstacle(regressions[0]!.obstacle);
      }
    }
  }
  extend([], all, members);
  return best;
}

/** Packs nodes into waves of at most `size` by first fit, starting with the nodes that conflict with most others. */
function packWaves({ nodes: [first, ...others], members, onObstacle }: WaveSearch, size: number): string[][] {
  const conflicts = new Map(
    others.map((node) => [
      node,
      sumOf([...(members.get(node)?.keys() ?? [])], ({ nodes, allowed }) => (nodes.length - 1) / Math.max(1, allowed)),
    ]),
  );
  const waves: { readonly nodes: string[]; readonly usage: Usage }[] = [];
  for (const node of others.sort((a, b) => conflicts.get(b)! - conflicts.get(a)!)) {
    let wave = waves.find(({ nodes, usage }) => {
      const limit = nodes.length < size ? usage.exceededBy(node) : undefined;
      if (limit) onObstacle(limit.name);
      return nodes.length < size && !limit;
    });
    if (!wave) waves.push((wave = { nodes: [], usage: createUsage(members) }));
    wave.nodes.push(node);
    wave.usage.add(node);
  }
  return [[first!], ...waves.map(({ nodes }) => nodes.sort(compareNames))];
}

/** Halves unsafe waves of nodes until the simulation passes. Undefined if evicted pods lack room, or after `MAX_WAVE_SPLITS` rounds. */
function splitFailingWaves({ simulate, onObstacle }: WaveSearch, proposed: WaveLayout): WaveLayout | undefined {
  for (let [layout, splits] = [proposed, 0]; splits <= MAX_WAVE_SPLITS; splits++) {
    // A wave of one node cannot be halved, so its disruptions are left for the report, unless they show a lack of capacity.
    const regressions = simulate(layout).regressions.filter(({ wave, isCapacity }) => isCapacity || (layout[wave]?.length ?? 1) > 1);
    if (regressions.length === 0) return layout;
    for (const { obstacle } of regressions) onObstacle(obstacle);
    const failed = new Set(regressions.map(({ wave }) => wave));
    if (regressions.some(({ isCapacity }) => isCapacity) && failed.size > layout.length / 4) return undefined;
    const half = (wave: readonly string[]): number => Math.ceil(wave.length / 2);
    layout = layout.flatMap((wave, index) =>
      failed.has(index) && wave.length > 1 ? [wave.slice(0, half(wave)), wave.slice(half(wave))] : [wave],
    );
  }
  return undefined;
}

/** Packs the nodes into waves, and bisects the size of the largest wave if the simulation rejects the result. */
function searchWaveSizes(search: WaveSearch): WaveLayout {
  const unlimited = packWaves(search, search.maxWave);
  const whole = splitFailingWaves(search, unlimited);
  if (whole) return whole;
  let best: WaveLayout = search.nodes.map((node) => [node]);
  for (let [low, high] = [2, Math.max(...unlimited.map(({ length }) => length)) - 1]; low <= high; ) {
    const size = Math.floor((low + high) / 2);
    const layout = splitFailingWaves(search, packWaves({ ...search, onObstacle: () => undefined }, size));
    if (layout && layout.length < best.length) best = layout;
    if (layout) low = size + 1;
    else high = size - 1;
  }
  return best;
}
