/** Compares the search of `waves` with trying every order. */
import { findOrder, prepareSearch } from '../../src/maintenance/order.js';
import { randomInventory, withoutPolicy } from './clusters.js';

const subsetsOf = (nodes: readonly string[]): string[][] =>
  nodes.reduce<string[][]>((sets, node) => sets.flatMap((set) => [set, [...set, node]]), [[]]).slice(1);

const placementIn = ({ workloads }) => workloads.sets.map(({ pods }) => pods.map(({ host }) => host ?? '').sort());

/** The number of waves that `waves` finds, and the fewest of any order that its simulation accepts. */
export function compareWithExhaustive(seed: number, sizes?: number[]) {
  const inventory = randomInventory(seed, sizes);
  const nodes = inventory.nodes.map(({ name }) => name);
  const request = { nodes, work: { commands: [], reboots: true }, maxWave: undefined, onProgress: () => undefined };
  const found = findOrder(withoutPolicy(inventory), request).waves.length;
  const { simulate, nodes: all } = prepareSearch(withoutPolicy(inventory), request);
  // What can follow an order depends only on the nodes that are left and on where the pods are.
  const seen = new Map<string, number>();

  function canFinish(layout: string[][], remaining: readonly string[], pods: unknown, waves: number): boolean {
    if (remaining.length === 0) return true;
    const state = JSON.stringify([remaining, pods]);
    if (waves === 0 || seen.get(state)! >= waves) return false;
    seen.set(state, waves);
    const isAllowed = ({ length }: string[]) => (layout.length > 0 || length === 1) && (waves > 1 || length === remaining.length);
    return subsetsOf(remaining).some((wave) => {
      if (!isAllowed(wave)) return false;
      const { regressions, world } = simulate([...layout, wave]);
      const rest = remaining.filter((node) => !wave.includes(node));
      return regressions.length === 0 && canFinish([...layout, wave], rest, placementIn(world), waves - 1);
    });
  }

  let fewest = found;
  while (fewest > 1 && canFinish([], all.toSorted(), [], fewest - 1)) fewest--;
  return { nodes: all.length, found, fewest };
}
