import { unsealMethods } from '../../../kubernetes/addons/installations.js';
import { countBy } from '../../../model/collections.js';
import type { Cause } from '../../../model/timeline.js';
import type { PodStart } from '../dependencies/dependency.js';
import { EVENT_RANK } from '../engine/clock.js';
import { createOrderedReadyQueue, type OrderedReadyQueue } from './ordered-ready.js';
import { originalPodName } from './pod-names.js';
import { type PodSet, type RunningPod, type SelectedPod, UNKNOWN_HOST } from './pod-set.js';
import type { RunContext } from './run-context.js';
import { watchUnprobedPods } from './unprobed-pods.js';

/** Pods that are wanted and not Ready yet, each represented by its set. */
interface PendingPods {
  readonly add: (set: PodSet) => void;
  /** Removes the oldest entry of a set. */
  readonly remove: (set: PodSet) => void;
  /** Oldest first. */
  readonly all: () => readonly PodSet[];
}

/** Removals are applied in one pass when the list is read: a drain has thousands of pending pods, and few plans read it. */
function createPendingPods(): PendingPods {
  let added: PodSet[] = [];
  const removed: PodSet[] = [];
  return {
    add: (set) => void added.push(set),
    remove: (set) => void removed.push(set),
    all() {
      if (removed.length === 0) return added;
      const counts = countBy(removed.splice(0), (set) => set);
      added = added.filter((set) => {
        const count = counts.get(set) ?? 0;
        if (count > 0) counts.set(set, count - 1);
        return count === 0;
      });
      return added;
    },
  };
}

/** Takes scheduled pods to readiness. */
export interface PodStarts {
  /** The pod becomes Ready at `readyAt` or when its dependencies allow, and an endpoint as soon as the API takes writes. */
  readonly start: (pod: SelectedPod, readyAt: number, change: Pick<PodStart, 'hasMoved' | 'hasNewImage'>, onReady?: () => void) => void;
  readonly unseal: (workload: string) => void;
  /** Unique within the run. */
  readonly nextNumber: () => number;
  readonly pending: PendingPods;
  /** By set: how many wanted pods have no node yet, and how many more of such pods are no longer wanted. */
  readonly unscheduled: Map<PodSet, number>;
  readonly cancelled: Map<PodSet, number>;
  readonly orderedReady: OrderedReadyQueue;
  /** The pods of each host that is down, which start again when it returns. */
  readonly awaitingHost: Map<string, SelectedPod[]>;
}

/** A copy that is starting or, without `readyAt`, Ready. */
const withReadiness = (
  { name, address, inventoryEntry, host, nodeClass, zone, among, place }: RunningPod,
  readyAt?: number,
): RunningPod => {
  const alive = readyAt === undefined;
  return { name, address, inventoryEntry, host, nodeClass, zone, among, place, alive, terminating: false, readyAt };
};

const sealedCause = ({ set, pod }: SelectedPod, at: number): Cause => ({
  at,
  event: `${originalPodName(pod)} starts sealed, and no step unseals it`,
  label: 'starts sealed: not Ready until it is unsealed',
  place: set.facts.unsealedAt,
});

/** CoreDNS serves after its startup_timeout (5 s) even if it has not synced with the API (plugin/kubernetes, "Startup"). */
const unsyncedCause = ({ name, place }: RunningPod, at: number): Cause => ({
  at,
  event: `${name} starts while the API is unreachable and returns SERVFAIL for cluster names until it has synced`,
  label: 'starts without the API and returns SERVFAIL',
  place,
});

const needsUnsealing = ({ choices }: RunContext, { facts: { unsealedBy, key, label, unsealedAt } }: PodSet): boolean =>
  unsealedBy === 'people' ||
  (unsealedBy === 'unknown' &&
    choices.fact({
      key: `unsealing of ${key}`,
      options: ['yes', 'no'],
      what: `whether ${label} unseals itself after each start`,
      clauses: [`${label} unseals itself after each start`, `${label} does not unseal itself after each start`],
      place: unsealedAt,
      collect: unsealMethods()
        .map(({ statusCommand }) => statusCommand)
        .join(' || '),
    }) === 1);

export function createPodStarts(run: RunContext): PodStarts {
  const { workloads, machines, clock, writes, dependencies } = run;
  const pending = createPendingPods();
  const orderedReady = createOrderedReadyQueue(clock);
  const awaitingHost = new Map<string, SelectedPod[]>();
  const onUnsealed = new Map<string, (() => void)[]>();
  const onListed = watchUnprobedPods(run);
  let number = 0;

  function becomeReady({ set, pod }: SelectedPod, readyAt: number, onReady?: () => void): void {
    pending.remove(set);
    const current = set.named(pod.name);
    if (current?.readyAt !== readyAt || current.terminating) return;
    if (pod.host !== undefined && machines.get(pod.host)?.up === false) {
      set.kill(pod.name, []);
      awaitingHost.getOrInsertComputed(pod.host, (): SelectedPod[] => []).push({ set, pod });
      return;
    }
    set.add(withReadiness(pod));
    orderedReady.next(set);
    if (set.facts.dns && !writes.reachable()) set.setFailing(pod.name, [unsyncedCause(pod, clock.now)]);
    writes.when(() => {
      set.setFailing(pod.name, null);
      set.list(pod.address);
      onListed({ set, pod });
      onReady?.();
    });
  }

  return {
    start(selected, readyAt, change, onReady) {
      const { set, pod } = selected;
      pending.add(set);
      if (pod.host !== undefined || pod.among) workloads.recordHost(set, pod.host ?? UNKNOWN_HOST);
      // From now on, a disruption of its node affects the pod, even before it is Ready.
      set.add(withReadiness(pod, readyAt));
      const start = (): void =>
        dependencies.start(set, { pod, readyAt, ...change }, (delay) =>
          clock.schedule(Math.max(readyAt + delay, clock.now), EVENT_RANK.world, () => becomeReady(selected, readyAt, onReady)),
        );
      if (!needsUnsealing(run, set)) return start();
      set.wait(`sealed ${pod.name}`, sealedCause(selected, clock.now));
      onUnsealed
        .getOrInsertComputed(set.facts.label, (): (() => void)[] => [])
        .push(() => {
          set.wait(`sealed ${pod.name}`, null);
          start();
        });
    },
    unseal(workload) {
      for (const resume of onUnsealed.get(workload)?.splice(0) ?? []) resume();
    },
    nextNumber: () => ++number,
    pending,
    unscheduled: new Map(),
    cancelled: new Map(),
    orderedReady,
    awaitingHost,
  };
}
