/** The turns that the checker follows. Of the workers that go through the same steps, a few stand for all. */
import { findNode } from '../../../model/inventory.js';
import { isServer, type Turn, type UnrolledPlan } from './turns.js';

/** The first ones show what runs together, and the last one what a batch leaves to the next. */
const FIRST_NODES = 3;

export interface Sample {
  readonly turn: Turn;
  readonly nodes: readonly string[];
}

function sampledNodes({ inventory, turns, turnsOn }: UnrolledPlan): ReadonlySet<string> {
  function treatmentOf(name: string): string {
    const node = findNode(inventory, name);
    if (!node || isServer(inventory, name)) return name;
    return [node.taints?.length, ...turnsOn(name).map(({ step }) => step.id)].join();
  }
  const alike = Map.groupBy(new Set(turns.flatMap(({ nodes }) => nodes)), treatmentOf);
  return new Set(alike.values().flatMap((names) => [...names.slice(0, FIRST_NODES), names.at(-1)!]));
}

const loopOf = (turn: Turn | undefined): unknown => turn?.groups.find(({ kind }) => kind === 'each');

export function samplesOf(plan: UnrolledPlan): Sample[] {
  const sampled = sampledNodes(plan);
  const samples: Sample[] = [];
  let skippedLoop: unknown;
  for (const turn of plan.turns) {
    const nodes = turn.nodes.filter((node) => sampled.has(node));
    // A step without nodes belongs to the iteration of the step before it.
    const isSkipped = turn.nodes.length > 0 ? nodes.length === 0 : skippedLoop !== undefined && skippedLoop === loopOf(turn);
    skippedLoop = isSkipped ? loopOf(turn) : undefined;
    if (!isSkipped) samples.push({ turn, nodes });
  }
  return samples;
}
