import { memoize } from '../../../model/memoize.js';
import type { Clock } from '../engine/clock.js';
import type { WorkloadFacts } from './facts.js';
import type { PodSet } from './pod-set.js';

const ORDINAL = /-(\d+)$/;
const ordinalOf = (name: string): number => Number(ORDINAL.exec(name)?.[1] ?? 0);

/** The pod names of a StatefulSet, by ordinal, and the position of each name. */
const orderOf = memoize(({ pods }: WorkloadFacts) => {
  const names = pods.map(({ name }) => name).toSorted((one, two) => ordinalOf(one) - ordinalOf(two));
  return { names, positions: new Map(names.map((name, position) => [name, position])) };
});

/** Finds the unready pod with the lowest ordinal. A search resumes where the last one ended, or at the lowest pod that has changed. */
function watchFirstUnready(set: PodSet): () => string | undefined {
  const { names, positions } = orderOf(set.facts);
  let next = 0;
  set.watch(({ name }) => void (next = Math.min(next, positions.get(name) ?? next)));
  return () => {
    for (; next < names.length; next++) {
      const pod = set.named(names[next]!);
      if (pod?.alive !== true || pod.terminating) break;
    }
    return names[next];
  };
}

interface WaitingPod {
  readonly name: string;
  readonly ordinal: number;
  readonly create: () => void;
}

/** The project's own limit. Only the first waiting pods get a cause: the others would repeat it, at quadratic cost. */
const EXPLAINED_PODS = 5;

export interface OrderedReadyQueue {
  /** Creates a pod once its predecessors are Ready. */
  readonly await: (set: PodSet, name: string, create: () => void) => void;
  /** A pod of the set is Ready. */
  readonly next: (set: PodSet) => void;
}

/**
 * Unless its podManagementPolicy is Parallel, a StatefulSet creates a pod only when all lower ordinals are Ready (kubernetes
 * `pkg/controller/statefulset/stateful_set_control.go`, processReplica).
 */
export function createOrderedReadyQueue(clock: Clock): OrderedReadyQueue {
  /** `waiting` is in descending order of ordinals. */
  const states = new Map<PodSet, { readonly firstUnready: () => string | undefined; readonly waiting: WaitingPod[] }>();

  function explain(set: PodSet, name: string, other: string): void {
    const { label, place } = set.facts;
    set.wait(name, {
      at: clock.now,
      event: `${name} is not recreated until ${other} is Ready: ${label} creates its pods in order (OrderedReady)`,
      label: `creates ${name} only when ${other} is Ready`,
      place,
    });
  }

  return {
    await(set, name, create) {
      if (set.kind !== 'StatefulSet' || set.facts.podManagementPolicy === 'Parallel') return create();
      const { firstUnready, waiting } = states.getOrInsertComputed(set, () => ({ firstUnready: watchFirstUnready(set), waiting: [] }));
      const ordinal = ordinalOf(name);
      const other = firstUnready();
      if (other === undefined || ordinalOf(other) >= ordinal) return create();
      const position = waiting.findLastIndex((pod) => pod.ordinal > ordinal) + 1;
      waiting.splice(position, 0, { name, ordinal, create });
      if (waiting.length - position > EXPLAINED_PODS) return;
      explain(set, name, other);
      const displaced = waiting.at(-EXPLAINED_PODS - 1);
      if (displaced) set.wait(displaced.name, null);
    },
    next(set) {
      const state = states.get(set);
      if (!state) return;
      const { firstUnready, waiting } = state;
      while (waiting.length > 0) {
        const other = firstUnready();
        if (other !== undefined && ordinalOf(other) < waiting.at(-1)!.ordinal) {
          for (const { name } of waiting.slice(-EXPLAINED_PODS).reverse()) explain(set, name, other);
          return;
        }
        const { name, create } = waiting.pop()!;
        set.wait(name, null);
        create();
      }
    },
  };
}
