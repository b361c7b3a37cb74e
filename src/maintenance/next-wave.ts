/** Chooses the next nodes to maintain together: picks nodes within disruption budgets, quorums and replica counts, then simulates them. */
import { compareNames } from '../model/compare-text.js';
import type { Harm } from '../model/decision.js';
import { createUsage, type Members } from '../simulate/plan/disruption-limits.js';

/** Returns the downtime, data loss or blocked drains that forbid maintaining `nodes` at the same time. */
export type WaveCheck = (nodes: readonly string[]) => readonly Harm[];

export interface WaveChoice {
  /** The nodes that still need maintenance, in order of preference. */
  readonly candidates: readonly string[];
  readonly members: Members;
  readonly maxWave: number;
  /** The checks that a wave of nodes must pass, cheapest first. Each check gets only the nodes that passed the earlier ones. */
  readonly checks: readonly WaveCheck[];
}

export interface ChosenWave {
  readonly nodes: readonly string[];
  /** The nodes that are unsafe to maintain even alone, each with the reasons. If no node was chosen, every candidate is listed. */
  readonly refused: ReadonlyMap<string, readonly Harm[]>;
}

/** Once a wave has a node, at most this many more simulations try to enlarge it. The project's own limit. */
const MAX_WAVE_ENLARGEMENTS = 8;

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

  /** Returns as many of the proposed nodes as pass `check` together. A group that fails is split in half, and each half is tried. */
  function admitNodes(proposed: readonly string[], check: WaveCheck): readonly string[] {
    let kept: readonly string[] = [];
    const groups = proposed.length > 0 ? [proposed] : [];
    for (let enlargements = 0; groups.length > 0 && enlargements < MAX_WAVE_ENLARGEMENTS; ) {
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
