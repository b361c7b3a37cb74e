/** Separates the disruptions that a single drain causes from those that the work on the node, or earlier drains, add. */
import { topicOf } from '../../engine/decision/decide.js';
import { subjectOf } from '../../engine/decision/subjects.js';
import { counts, type Harm } from '../../model/decision.js';
import { findNode, type Inventory, isControlPlane } from '../../model/inventory.js';
import type { Order, SerialHarms, Waves } from '../../model/maintenance.js';
import { memoizePerKey } from '../../model/memoize.js';
import type { ClusterWithPolicy } from '../cluster-with-policy.js';
import { outcomeOfDrain } from '../drains.js';
import { createNewHarmTest } from './trials.js';

const lastsLonger = (one: Harm, other: Harm): boolean => other.lasts !== null && (one.lasts === null || one.lasts > other.lasts);

export const harmsOfDrain = memoizePerKey(
  (assessor: ClusterWithPolicy, node: string) => outcomeOfDrain(assessor, [node], false).decide().harms,
);

/** Splits the disruptions of maintaining one node at a time into those that a single drain causes too (unavoidable), and the rest. */
export function splitSerialHarms(assessor: ClusterWithPolicy, nodes: readonly string[], harms: readonly Harm[]): SerialHarms {
  const selected = new Set(nodes);
  function causedByOneDrain(harm: Harm): Harm | undefined {
    const pods = subjectOf(assessor.inventory, harm)?.workloads.flatMap((workload) => workload.pods ?? []) ?? [];
    for (const { node = '' } of pods) {
      const alone = selected.has(node) ? harmsOfDrain(assessor, node) : [];
      const same = alone.find((other) => other.result === harm.result && topicOf(other) === topicOf(harm));
      if (same) return same;
    }
    return undefined;
  }
  const [unavoidable, alsoOneAtATime]: [Harm[], Harm[]] = [[], []];
  for (const harm of harms.filter(({ result }) => result !== 'unknown')) {
    const alone = counts(harm) ? causedByOneDrain(harm) : harm;
    if (alone) unavoidable.push(lastsLonger(harm, alone) ? alone : harm);
    if (!alone || (lastsLonger(harm, alone) && createNewHarmTest([alone])(harm))) alsoOneAtATime.push(harm);
  }
  return { unavoidable, alsoOneAtATime };
}

/** The real scheduler may put an evicted pod on a node of any later wave, whatever the simulated one chose. */
export function findRepeats(inventory: Inventory, { waves, unavoidable }: Order): Waves['repeats'] {
  const takesPods = (name: string): boolean => {
    const node = findNode(inventory, name)!;
    return !isControlPlane(node) || node.taints?.every(({ effect }) => effect === 'PreferNoSchedule') === true;
  };
  const ofMovedPods = unavoidable.filter((harm) => (counts(harm) || harm.accepted) && typeof harm.lasts === 'number');
  const topicsByWave = waves.map(({ harms }) => new Set(harms.map(topicOf)));
  const wavesTakePods = waves.map(({ nodes }) => nodes.some(takesPods));
  return ofMovedPods.flatMap((harm) => {
    const topic = topicOf(harm);
    const first = topicsByWave.findIndex((topics) => topics.has(topic));
    const later = wavesTakePods.slice(first + 1).filter(Boolean).length;
    const canMove = subjectOf(inventory, harm)?.workloads.some(({ kind }) => kind !== 'DaemonSet' && kind !== 'Pod');
    return first >= 0 && later > 0 && canMove ? [{ target: harm.target, times: later + 1 }] : [];
  });
}
