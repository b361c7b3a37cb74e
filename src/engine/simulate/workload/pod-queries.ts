import type { Batch } from '../plan/batches.js';
import { locateRescheduledPods } from '../scheduler/rescheduled-pods.js';
import { hasUnknownPlacement } from './facts.js';
import type { LifecycleParts } from './lifecycle-parts.js';
import type { PodQueries } from './pod-lifecycle.js';
import { findPodSet, refersToPod } from './pod-names.js';
import { type PodSet, type SelectedPod, UNKNOWN_HOST } from './pod-set.js';
import type { RunContext } from './run-context.js';
import { OPTION_PLACEHOLDER } from '../engine/questions.js';

/**
 * How many of a set's pods in a batch are disrupted at the same time. The scheduler spreads replicas over the nodes. Unlisted DNS pods
 * without anti-affinity may have started on one node (kubernetes#110593), and DNS pods may share a round: both are explored.
 */
function podsPerRound({ choices }: RunContext, { facts, pods }: PodSet, found: readonly SelectedPod[], batch: Batch): number {
  const nodes = Math.max(1, Math.ceil(batch.count / batch.rounds));
  const unlocated = pods.filter(({ among, terminating }) => among !== undefined && !terminating).length;
  const perNode = Math.ceil(unlocated / Math.max(1, found[0]!.pod.among!.total));
  const likely = Math.min(found.length, batch.rounds > 1 ? Math.ceil(found.length / batch.rounds) : nodes * perNode);
  const isSpread = facts.spreading === 'required' || facts.spreading === 'preferred' || !hasUnknownPlacement(facts);
  const most = isSpread ? Math.min(found.length, nodes * perNode) : found.length;
  if (most <= likely || !facts.dns) return likely;
  const inRounds = batch.rounds > 1 && nodes > 1;
  const index = choices.fact({
    key: `pods of ${facts.key} share a ${inRounds ? 'round' : 'node'}`,
    options: inRounds ? ['on nodes in different batches', 'on nodes in the same batch'] : ['each on a separate node', 'all on one node'],
    what: `where the pods of ${facts.label} ${hasUnknownPlacement(facts) ? 'run' : 'run after rescheduling'}`,
    clause: `the pods of ${facts.label} ${hasUnknownPlacement(facts) ? 'run' : 'are rescheduled'} ${OPTION_PLACEHOLDER}`,
    place: facts.place,
    collect: 'kubectl -n kube-system get pods -l k8s-app=kube-dns -o wide',
  });
  return index === 0 ? likely : most;
}

export function createPodQueries(parts: LifecycleParts): PodQueries {
  const { workloads, inventory, placement, queue, starts, outages, drained, assume, terminations, clock } = parts;
  const locate = locateRescheduledPods(parts);

  /** For each set with rescheduled pods in a batch, those of each round. */
  function roundsBySet(batch: Batch): SelectedPod[][][] {
    if (drained.hasBatch(batch)) return [];
    const podsOf = locate(batch);
    return workloads.on(UNKNOWN_HOST).flatMap((set) => {
      const found = podsOf(set);
      if (found.length === 0) return [];
      if (batch.rounds > 1)
        assume({
          fact: `how often the pods of ${set.facts.label} move while identical nodes are processed in sequence`,
          assumed: 'once',
          why: 'these batches are simulated together; a pod may move to a node in a later batch and be evicted again',
          place: set.facts.place,
        });
      const size = podsPerRound(parts, set, found, batch);
      return [Array.from({ length: Math.ceil(found.length / size) }, (_, round) => found.slice(round * size, (round + 1) * size))];
    });
  }

  return {
    findSet: (reference) => findPodSet(reference, workloads.sets, inventory.dns?.provider),
    select(references, hosts) {
      const onHosts = hosts && new Set(hosts);
      const selected: SelectedPod[] = [];
      for (const set of hosts ? new Set(hosts.flatMap(workloads.on)) : workloads.sets) {
        if (!references && set.kind === 'DaemonSet') continue;
        for (const pod of set.pods) {
          if (pod.terminating || (onHosts && (pod.host === undefined || !onHosts.has(pod.host)))) continue;
          if (!references || references.some((name) => refersToPod(name, set, pod, inventory.dns?.provider))) selected.push({ set, pod });
        }
      }
      return selected;
    },
    rescheduledOnto: (batch) => [
      ...roundsBySet(batch).flatMap(([first]) => first!),
      ...(batch.newcomers ? placement.addedNodes.displaced() : []),
    ],
    presentOn(batch, sets) {
      const rescheduled = drained.hasBatch(batch) ? () => [] : locate(batch);
      const isOnHost = (set: PodSet): boolean => batch.hosts.some((host) => set.podsOn(host).some(({ terminating }) => !terminating));
      const candidates = new Set([...batch.hosts, UNKNOWN_HOST].flatMap(workloads.on));
      return [...sets].filter((set) => candidates.has(set) && (rescheduled(set).length > 0 || isOnHost(set)));
    },
    podsByDrainRound(batch) {
      const fromLast: (readonly SelectedPod[])[][] = [];
      for (const rounds of roundsBySet(batch))
        for (const [index, pods] of rounds.toReversed().entries()) (fromLast[index] ??= []).push(pods);
      return fromLast.map((pods) => pods.flat()).reverse();
    },
    stranded: (host) => outages.stranded.get(host) ?? [],
    setsAtStop: (host) => outages.setsAtStop.get(host) ?? [],
    terminationLeft: (hosts) => hosts.reduce((most, host) => Math.max(most, terminations.dueOn(host) - clock.now), 0),
    blockingCordon(set, since) {
      for (const { replaced } of queue.of(set)) {
        const cordon = placement.blockingCordon(set, replaced, since);
        if (cordon) return cordon;
      }
      return undefined;
    },
    whenBound: placement.whenBound,
    closedNodes: () => parts.cordonsAndTaints.closedNodes(),
    preemptors: placement.preemptors,
    unschedulable: queue.unschedulable,
    pending: starts.pending.all,
  };
}
