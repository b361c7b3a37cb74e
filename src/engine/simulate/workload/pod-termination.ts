import { describeDuration, milliseconds } from '../../../model/duration.js';
import { isControlPlane, type Node } from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import { EVENT_RANK } from '../engine/clock.js';
import { maxTerminationTime, POD_GRACE_PERIOD, estimateTermination } from '../engine/timing.js';
import type { HostStop } from '../nodes/machines.js';
import { endpointsLag } from '../service/sync.js';
import { lameduckOf } from './lameduck.js';
import { describePod } from './pod-names.js';
import type { DisruptionReason, PodSet, RunningPod, SelectedPod } from './pod-set.js';
import type { RunContext } from './run-context.js';
import { durationQuestion } from '../engine/questions.js';
import { fallbackTimeOf } from './serving.js';

export interface PodTerminations {
  /** Terminates a pod gracefully. `onGone` runs when the API has deleted it. */
  readonly terminate: (pod: SelectedPod, reason: DisruptionReason, onGone?: () => void) => void;
  /** A host has returned, and its kubelet confirms that its terminating pods are gone. */
  readonly confirm: (host: string) => void;
  /** When the last of the pods that are terminating on a host is due to be gone. */
  readonly dueOn: (host: string) => number;
  readonly endpointsLag: () => number;
  readonly unlist: (set: PodSet, address: string, delay: number) => void;
  /** The cause chain for the loss of a pod. */
  readonly causes: (pod: SelectedPod, event: string, place: Place, label: string) => readonly Cause[];
}

/** Whether the kubelet reports its pods as terminated before the host stops. That needs graceful node shutdown, which is off by default. */
export const reportsPodShutdown = (stop: HostStop, node: Node | undefined): boolean =>
  !stop.abrupt && stop.process === undefined && (milliseconds(node?.kubelet?.shutdownGracePeriod ?? '') ?? 0) > 0;

/**
 * At least the preStop sleep, and at most the grace period. The pods of one step share one unknown, scaled to the default grace period.
 * At its maximum, each pod uses its own whole period.
 */
function terminationTime({ inventory, choices, assume }: RunContext, { facts }: PodSet, reason: DisruptionReason): number {
  const grace = reason.grace ?? facts.grace;
  const longest = maxTerminationTime(grace);
  if (facts.dns) return Math.min(lameduckOf(inventory).time, longest);
  const usual = reason.grace ?? POD_GRACE_PERIOD;
  const what = durationQuestion('pods', 'take', ` to terminate at ${reason.id}`);
  const time = choices.range(`termination ${reason.id}`, estimateTermination(usual), what, reason.place, 'their whole grace period');
  const preStop = (facts.preStopSeconds ?? 0) * 1000;
  if (preStop + longest < grace)
    assume({
      fact: `how long pods of ${facts.label} take to terminate`,
      assumed: `at most ${describeDuration(preStop + longest)}`,
      why: `their grace period of ${describeDuration(grace)} is treated as a safety limit; a drain can wait that long`,
      place: facts.place,
    });
  return Math.min(grace, preStop + (time === usual ? longest : Math.min(longest, time)));
}

export function createPodTerminations(run: RunContext): PodTerminations {
  const { inventory, machines, clock, choices, writes, needs, losses, dependencies } = run;
  const hasWorkers = inventory.nodes.some((node) => !isControlPlane(node));
  const isOnControlPlane = ({ host }: RunningPod): boolean => host !== undefined && machines.get(host)?.host.controlPlane === true;
  const unconfirmed = new Map<string, (() => void)[]>();
  const due = new Map<string | undefined, number>();

  const unlist = (set: PodSet, address: string, delay: number): void =>
    clock.schedule(clock.now + delay, EVENT_RANK.network, () => writes.when(() => !set.isHealthyAt(address) && set.unlist(address)));

  function causes({ set, pod }: SelectedPod, event: string, place: Place, label: string): readonly Cause[] {
    const loss: Cause = { at: clock.now, event, label, place, pod: describePod(pod), nodes: pod.host === undefined ? [] : [pod.host] };
    // DNS on the control plane is only a hazard if all replicas are there, and workers could run them.
    const isHazard = set.facts.dns && hasWorkers && set.kind !== 'DaemonSet' && isOnControlPlane(pod);
    if (!isHazard || set.pods.some((other) => other.alive && !isOnControlPlane(other))) return [loss];
    const { replicas } = set;
    const all = `${replicas === 2 ? 'both' : `all ${replicas}`} CoreDNS replicas run on control-plane nodes`;
    const own = `${describePod(pod)} runs on control-plane node ${pod.host}`;
    const location = { event: replicas > 1 && set.pods.every(isOnControlPlane) ? all : own, label: 'runs on a control-plane node' };
    return [{ at: clock.now, ...location, place: pod.place, hazard: 'dns/replicas-on-control-plane' }, loss];
  }

  /** While its host is down, a pod stays Terminating unless the Node is deleted. */
  function whenConfirmed(host: string | undefined, onGone: () => void): void {
    const machine = host === undefined ? undefined : machines.get(host);
    if (!machine || machine.up || !machine.stop || machine.stop.gone || reportsPodShutdown(machine.stop, machine.host.node)) onGone();
    else unconfirmed.getOrInsertComputed(machine.host.name, (): (() => void)[] => []).push(onGone);
  }

  function awaitDeletion({ set, pod }: SelectedPod, { onLate }: DisruptionReason, onGone: () => void): void {
    let isGone = false;
    const finish = (): void => {
      isGone = true;
      onGone();
    };
    whenConfirmed(pod.host, () => needs.whenStopped(set, finish));
    if (!isGone) onLate?.({ set, pod });
  }

  return {
    terminate({ set, pod }, reason, onGone) {
      const label = `${describePod(pod)} is terminated`;
      const chain = causes({ set, pod }, `${label}, and its IP address stops responding`, reason.place, label);
      if (losses.tracks(set)) losses.record(set, { pod, cause: chain.at(-1)!, isDeleted: true, isDisruption: !reason.isDeletion });
      set.terminate(pod.name, chain);
      const lag = endpointsLag(inventory, choices);
      unlist(set, pod.address, lag);
      const time = terminationTime(run, set, reason);
      due.set(pod.host, Math.max(due.get(pod.host) ?? 0, clock.now + time));
      // The few requests that are sent to a pod without a preStop sleep before its endpoint is removed are a note on the cluster.
      const responds = set.facts.dns ? time : Math.min(time, Math.max(lag, fallbackTimeOf(inventory, set.outdatedFacts(pod) ?? set.facts)));
      clock.schedule(clock.now + responds, EVENT_RANK.world, () => set.kill(pod.name, chain));
      clock.schedule(clock.now + time, EVENT_RANK.control, () => {
        dependencies.release({ set, pod });
        if (onGone) awaitDeletion({ set, pod }, reason, onGone);
      });
    },
    confirm(host) {
      for (const onGone of unconfirmed.get(host)?.splice(0) ?? []) onGone();
    },
    dueOn: (host) => due.get(host) ?? 0,
    endpointsLag: () => endpointsLag(inventory, choices),
    unlist,
    causes,
  };
}
