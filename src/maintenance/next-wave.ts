/** Chooses the nodes to maintain next. Budgets, quorums and replicas propose a wave, and the simulation of that wave alone decides. */
import { compareNames } from '../model/compare-text.js';
import type { Harm } from '../model/decision.js';
import { createUsage, type Members } from '../simulate/plan/disruption-limits.js';

/** Returns the harms that forbid maintaining `nodes` in one wave. */
export type WaveCheck = (nodes: readonly string[]) => readonly Harm[];

export interface WaveChoice {
  /** The nodes that still need maintenance, in order of preference. */
  readonly candidates: readonly string[];
  readonly members: Members;
  readonly maxWave: number;
  /** Each check is only asked about nodes that have passed the earlier, cheaper ones. */
  readonly checks: readonly WaveCheck[];
}

export interface ChosenWave {
  readonly nodes: readonly string[];
  /** The nodes that fail a check even alone, with their harms. If the wave is empty, these are all candidates. */
  readonly refused: ReadonlyMap<string, readonly Harm[]>;
}

/** Once a wave has a node, at most this many more simulations try to enlarge it. The project's own limit. */
const MAX_ENLARGEMENTS = 8;

function proposeWave({ members, maxWave }: WaveChoice, candidates: readonly string[]): string[] {
  const usage = createUsage(members);
  const wave: string[] = [];
  for (const node of candidates) {
    if (wave.length === maxWave) break;
    if (usage.exceededBy(node)) continue;
    usage.add(node);
    wave.push(node);
  }
  return wave;
}

export function chooseWave(choice: WaveChoice): ChosenWave {
  const refused = new Map<string, readonly Harm[]>();

  /** As many of the proposed nodes as pass together. A group that fails is halved. */
  function admitNodes(proposed: readonly string[], check: WaveCheck): readonly string[] {
    let kept: readonly string[] = [];
    const groups = proposed.length > 0 ? [proposed] : [];
    for (let enlargements = 0; groups.length > 0 && enlargements < MAX_ENLARGEMENTS; ) {
      const group = groups.shift()!;
      if (kept.length > 0) enlargements++;
      const together = [...kept, ...group].sort(compareNames);
      const harms = check(together);
      const half = Math.ceil(group.length / 2);
      if (harms.length === 0) kept = together;
      else if (group.length > 1) groups.unshift(group.slice(0, half), group.slice(half));
      else if (kept.length === 0) refused.set(group[0]!, harms);
    }
    return kept;
  }

  for (;;) {
    const remaining = choice.candidates.filter((node) => !refused.has(node));
    const nodes = choice.checks.reduce(admitNodes, proposeWave(choice, remaining));
    if (nodes.length > 0 || remaining.length === 0) return { nodes, refused };
  }
}
