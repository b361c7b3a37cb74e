/** Follows each pod that stops during a run until it, or its replacement, is Ready again. It only reads the world. */
import { matchesSelectorString } from '../../../kubernetes/selector.js';
import { hasTrait } from '../../../model/actions.js';
import { append } from '../../../model/collections.js';
import { namesOfPart, NodeSet } from '../../../model/node-set.js';
import type { TimelineStep } from '../../../model/timeline.js';
import type { World } from '../engine/world.js';
import type { PlanExecution } from '../plan/executor.js';
import { originalPodName, replacementPodName } from '../workload/pod-names.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';

/** One pod in one step. */
export interface PodRecord {
  readonly step: TimelineStep;
  readonly set: PodSet;
  /** As it was before the step. */
  readonly pod: RunningPod;
  /** A drain could not evict it at once. */
  readonly isHeld: boolean;
  stop?: { readonly at: number; readonly isDeleted: boolean; readonly isLastReady: boolean };
  successor?: RunningPod;
  readyAt?: number;
  /** Why its replacement could not be scheduled at first. */
  unschedulable?: string;
}

export interface PodWatch {
  /** Call after each step of the clock. */
  readonly update: (execution: PlanExecution) => void;
  readonly records: readonly PodRecord[];
}

interface WatchedSet {
  /** Copies of the pods that have not stopped. */
  readonly present: Map<string, RunningPod>;
  /** By pod name: the pods that a drain waits for. */
  readonly held: Map<string, PodRecord>;
  /** By original name: the stops after which a pod is not Ready again. It has several if it stops again while it starts. */
  readonly open: Map<string, PodRecord[]>;
}

/** Start it before the plan. Its work grows with the number of changes, not with the number of pods at each step. */
export function watchPods(world: World): PodWatch {
  const { clock, pods, workloads, machines } = world;
  const records: PodRecord[] = [];
  const watched = new Map<PodSet, WatchedSet>();
  const changed = new Map<PodSet, Set<string>>();
  const nodeSets = new Map<TimelineStep, NodeSet>();
  let begun = 0;
  let queued = pods.unschedulable();
  for (const set of workloads.sets) {
    watched.set(set, { present: new Map(set.pods.map((pod) => [pod.name, { ...pod }])), held: new Map(), open: new Map() });
    set.watch(({ name }) => void changed.getOrInsertComputed(set, () => new Set<string>()).add(name));
  }
  changed.clear();

  /** Of the steps under way, the latest that acts on the pod's node, or else the latest that can stop pods. */
  function stepThatStops({ host }: RunningPod, active: readonly TimelineStep[]): TimelineStep | undefined {
    const disruptive = active.filter(({ action }) => !hasTrait(action, 'keepsPods'));
    const isOnNode = (step: TimelineStep): boolean =>
      host !== undefined && nodeSets.getOrInsertComputed(step, () => new NodeSet(step.parts)).hasName(world.before, host);
    return disruptive.findLast(isOnNode) ?? disruptive.at(-1);
  }

  function recordStop(set: PodSet, pod: RunningPod, step: TimelineStep): void {
    const { namespace = 'default', name, kind } = set.facts;
    // The pod of a Job that has finished loses nothing.
    if (kind === 'Job' && step.action === 'drain' && world.objects.isJobOver(namespace, name)) return;
    const { held, open } = watched.get(set)!;
    const waiting = held.get(pod.name);
    const record: PodRecord = waiting?.step.id === step.id ? waiting : { step, set, pod, isHeld: false };
    if (record !== waiting) records.push(record);
    held.delete(pod.name);
    record.stop = { at: clock.now, isDeleted: set.named(pod.name)?.terminating === true, isLastReady: pod.alive && set.healthy() === 0 };
    append(open, originalPodName(pod), record);
    // In a rolling update, the replacement comes first.
    recordSuccessor(set, set.named(replacementPodName(pod.name)));
  }

  function recordSuccessor(set: PodSet, pod: RunningPod | undefined): void {
    const { open } = watched.get(set)!;
    const stops = pod && !pod.terminating ? open.get(originalPodName(pod)) : undefined;
    if (!pod || !stops) return;
    stops.at(-1)!.successor = pod;
    if (!pod.alive) return;
    for (const record of stops) record.readyAt = clock.now;
    open.delete(originalPodName(pod));
  }

  function follow(set: PodSet, name: string, stepOf: (pod: RunningPod) => TimelineStep | undefined): void {
    const { present } = watched.get(set)!;
    const [before, pod] = [present.get(name), set.named(name)];
    const isPresent = pod !== undefined && !pod.terminating;
    const step = before && (!isPresent || pod.address !== before.address) ? stepOf(before) : undefined;
    if (before && step) recordStop(set, before, step);
    if (isPresent) present.set(name, { ...pod });
    else present.delete(name);
    recordSuccessor(set, pod);
  }

  /** The pods that are still on the nodes after the drain's first attempt. */
  function recordHeld(step: TimelineStep): void {
    const hosts = step.parts.flatMap(namesOfPart).filter((name) => machines.get(name));
    for (const { set, pod } of pods.select(undefined, hosts)) {
      const { held, open } = watched.get(set)!;
      if (
        open.get(originalPodName(pod))?.at(-1)!.step.id === step.id ||
        !matchesSelectorString(set.facts.labels, step.step.flags?.podSelector)
      )
        continue;
      const record = { step, set, pod: { ...pod }, isHeld: true };
      records.push(record);
      held.set(pod.name, record);
    }
  }

  function recordUnschedulable(): void {
    if (queued === pods.unschedulable()) return;
    queued = pods.unschedulable();
    for (const [set, waiting] of Map.groupBy(queued, (one) => one.set)) {
      const unplaced = [...watched.get(set)!.open.values()].map((stops) => stops.at(-1)!).filter(({ successor }) => !successor);
      for (const [index, { message, why }] of waiting.slice(0, unplaced.length).entries())
        unplaced[index]!.unschedulable ??= message ?? why.event;
    }
  }

  return {
    records,
    update({ steps, running }) {
      const fresh = steps.slice(begun);
      begun = steps.length;
      if (changed.size > 0) {
        const active = [...running(), ...fresh];
        const latest = (): TimelineStep | undefined => steps.findLast(({ action }) => !hasTrait(action, 'keepsPods'));
        for (const [set, names] of changed) for (const name of names) follow(set, name, (pod) => stepThatStops(pod, active) ?? latest());
        changed.clear();
      }
      for (const step of fresh) if (step.action === 'drain') recordHeld(step);
      recordUnschedulable();
    },
  };
}
