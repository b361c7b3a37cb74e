/** Compares the search of `waves` with trying every order. */
import { findOrder, prepareSearch } from '../../src/maintenance/order.js';
import { randomInventory, withoutPolicy } from './clusters.js';

const subsetsOf = (nodes: readonly string[]): string[][] =>
  nodes.reduce<string[][]>((sets, node) => sets.flatMap((set) => [set, [...set, node]]), [[]]).slice(1);

const placementIn = ({ workloads }) => workloads.sets.map(({ pods }) => pods.map(({ host }) => host ?? '').sort());

/** The conditions on budgets and replicas in docs/nodes.md, written without the code of the search. */
const meetsConditions = (wave, { workloads }) =>
  workloads.sets.every(({ facts: { budget, kind, replicas }, pods }) => {
    const hosts = pods.filter(({ host, terminating }) => !terminating && wave.includes(host)).map(({ host }) => host);
    if (new Set(hosts).size < 2) return true;
    if (budget) return hosts.length <= (budget.maxUnavailable ?? replicas - budget.minAvailable);
    return hosts.length < (kind === 'StatefulSet' && replicas >= 3 ? replicas / 2 : replicas);
  });

/**
 * The number of waves that `waves` finds, and the fewest of any order that its simulation accepts. `withConditions` also requires the
 * documented conditions, which separates the cost of those from the faults of the search.
 */
export function compareWithExhaustive(seed: number, sizes?: number[], withConditions = false) {
  const inventory = randomInventory(seed, sizes);
  const nodes = inventory.nodes.map(({ name }) => name);
  const request = { nodes, work: { commands: [], reboots: true }, maxWave: undefined, onProgress: () => undefined };
  const found = findOrder(withoutPolicy(inventory), request).waves.length;
  const { simulate, nodes: all } = prepareSearch(withoutPolicy(inventory), request);
  // What can follow an order depends only on the nodes that are left and on where the pods are.
  const seen = new Map<string, number>();

  function canFinish(layout: string[][], remaining: readonly string[], before, waves: number): boolean {
    if (remaining.length === 0) return true;
    const state = JSON.stringify([remaining, before && placementIn(before)]);
    if (waves === 0 || seen.get(state)! >= waves) return false;
    seen.set(state, waves);
    const isAllowed = ({ length }: string[]) => (layout.length > 0 || length === 1) && (waves > 1 || length === remaining.length);
    return subsetsOf(remaining).some((wave) => {
      if (!isAllowed(wave) || (withConditions && before && !meetsConditions(wave, before))) return false;
      const { regressions, world } = simulate([...layout, wave]);
      const rest = remaining.filter((node) => !wave.includes(node));
      return regressions.length === 0 && canFinish([...layout, wave], rest, world, waves - 1);
    });
  }

  let fewest = found;
  while (fewest > 1 && canFinish([], all.toSorted(), undefined, fewest - 1)) fewest--;
  return { nodes: all.length, found, fewest };
}
