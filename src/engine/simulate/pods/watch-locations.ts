/** Records where pods arrive and when they leave. It only reads the world. */
import { findNode } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { NodeSet } from '../../../model/node-set.js';
import type { ActionStep } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import type { World } from '../engine/world.js';
import type { PlanExecution } from '../plan/executor.js';
import type { PodBinding } from '../scheduler/types.js';
import type { PodSet, RunningPod } from '../workload/pod-set.js';
import { indexLocations, type PodLocations, type Stay } from './pod-locations.js';
import { type Choice, type Clearance, isClearance } from './possible-nodes.js';

export interface LocationWatch {
  /** Call after each step of the clock. */
  readonly update: (execution: PlanExecution) => void;
  readonly finish: () => PodLocations;
}

interface History {
  readonly stays: Stay[];
  /** The latest stay of each pod name. */
  readonly byName: Map<string, Stay>;
}

function initialHistory({ facts }: PodSet): History {
  const stays = facts.pods.map((listed): Stay => ({ listed, isNew: false, node: listed.node, from: 0, to: Infinity }));
  return { stays, byName: new Map(stays.map((stay) => [stay.listed!.name, stay])) };
}

/** Start it before the plan. The pods of a DaemonSet stay on their nodes, and are not followed. */
export function watchLocations({ before, workloads, pods }: World): LocationWatch {
  const histories = new Map<PodSet, History>();
  const historyOf = (set: PodSet): History => histories.getOrInsertComputed(set, () => initialHistory(set));
  const clearances: Clearance[] = [];
  const namedBy = memoize((step: ActionStep) => step.pods && new Set(step.pods.flatMap((name) => pods.findSet(name)?.facts ?? [])));
  let steps: readonly TimelineStep[] = [];
  let seen = 0;
  // The first step may begin before the first update.
  const nextPosition = (): number => Math.max(1, steps.length);

  function leave(stay: Stay | undefined): void {
    if (stay) stay.to = Math.min(stay.to, nextPosition());
  }

  function choiceOf({ set, reason, fits }: PodBinding, previous: Stay | undefined): Choice | undefined {
    if (!fits) return undefined;
    const step = previous?.choice && steps.findLast((one) => one.step.id === reason.id);
    // A step without nodes replaces the pod wherever it runs.
    const earlier = step?.nodeCount === 0 ? [] : (previous?.choice?.moments ?? []);
    return { facts: set.facts, fits, moments: [...earlier, { position: nextPosition() - 1, closed: pods.closedNodes() }] };
  }

  function onBound(binding: PodBinding): void {
    const { set, pod, replaced, reason } = binding;
    if (set.kind === 'DaemonSet') return;
    const { stays, byName } = historyOf(set);
    const previous = replaced && byName.get(replaced.name);
    // An additional pod protects nothing until it is Ready.
    const isAdditional = !replaced || (replaced.name !== pod.name && set.named(replaced.name)?.terminating === false);
    if (!isAdditional) leave(previous);
    const named = reason.replacement?.node ?? '';
    const entry = findNode(before, named);
    const isOneNode = entry !== undefined && (entry.count === undefined || entry.name !== named);
    const stay: Stay = {
      listed: previous?.listed,
      isNew: true,
      node: isOneNode ? named : pod.host,
      choice: isOneNode ? undefined : choiceOf(binding, previous),
      from: isAdditional ? Infinity : nextPosition(),
      to: Infinity,
    };
    stays.push(stay);
    byName.set(pod.name, stay);
  }

  function onChanged(set: PodSet, { name, alive, terminating }: RunningPod): void {
    if (terminating) return leave(historyOf(set).byName.get(name));
    const stay = histories.get(set)?.byName.get(name);
    if (stay && alive) stay.from = Math.min(stay.from, nextPosition());
  }

  pods.whenBound(onBound);
  for (const set of workloads.sets.filter(({ kind }) => kind !== 'DaemonSet')) {
    set.watch((pod, change) => {
      if (change === 1) onChanged(set, pod);
    });
  }

  return {
    update(plan) {
      steps = plan.steps;
      for (; seen < steps.length; seen++) {
        const execution = steps[seen]!;
        if (!isClearance(execution)) continue;
        const nodes = new NodeSet(execution.parts);
        clearances.push({ position: seen, closed: pods.closedNodes(), execution, nodes, named: namedBy(execution.step) });
      }
    },
    finish() {
      const byWorkload = new Map([...histories].map(([{ facts }, { stays }]) => [facts.key, stays]));
      return indexLocations(before, steps, byWorkload, clearances);
    },
  };
}
