import type { Place } from '../../../model/place.js';
import { EVENT_RANK } from '../engine/clock.js';
import { restartTimeOf } from './start-time.js';
import { describeStopped, type HostStop } from '../nodes/machines.js';
import { mainZoneOf, zoneOf } from '../nodes/zones.js';
import type { Batch } from '../plan/batches.js';
import type { PodCreation } from './pod-creation.js';
import { describePod, newPodAddress, replacementPodName } from './pod-names.js';
import type { PodSet, SelectedPod, RunningPod } from './pod-set.js';
import type { PodStarts } from './pod-startup.js';
import { type PodTerminations, reportsPodShutdown } from './pod-termination.js';
import { hasStableIdentity, isBarePod, isExploredPerPod, startTimeOf } from './pods.js';
import type { RunContext } from './run-context.js';
import { afterLeading, type NodeOutage, scheduleTaintEviction, whenNoticed } from './taint-eviction.js';
import { hasRunningPodOn, notReadyTolerationTime } from './tolerations.js';
import { FORCE_DETACH_TIMEOUT } from './volume-attachment.js';
import { PODS_READY_AFTER_CUT } from '../engine/timing.js';
import { durationQuestion } from '../engine/questions.js';

/** Pods go down with their node. They restart on it, or elsewhere if it stays down for longer than they tolerate. */
export class NodeOutages {
  /** See `PodQueries` for both. */
  readonly stranded = new Map<string, SelectedPod[]>();
  readonly setsAtStop = new Map<string, readonly PodSet[]>();
  /** The pods that were deleted in the API while their node was unreachable, and that wait for its kubelet. */
  readonly #unconfirmed = new Set<RunningPod>();
  readonly #run: RunContext;
  readonly #starts: PodStarts;
  readonly #create: PodCreation;
  readonly #terminations: PodTerminations;

  constructor(run: RunContext, starts: PodStarts, create: PodCreation, terminations: PodTerminations) {
    this.#run = run;
    this.#starts = starts;
    this.#create = create;
    this.#terminations = terminations;
  }

  hostStopped(host: string, stop: HostStop, grace: number): void {
    const { workloads, population, clock, assume } = this.#run;
    const { node, controlPlane } = population.hosts.get(host) ?? {};
    const outage: NodeOutage = { stop, grace, isDown: () => this.#isDown(host, stop) };
    const isGraceful = reportsPodShutdown(stop, node);
    const sets = workloads.on(host).filter((set) => set.podsOn(host).length > 0);
    this.setsAtStop.set(
      host,
      sets.filter((set) => hasRunningPodOn(set, host)),
    );
    for (const set of sets) {
      const pods = set.podsOn(host);
      if (!isGraceful && controlPlane && pods.some((pod) => !pod.inventoryEntry))
        assume({
          fact: 'where the kube-controller-manager leader is when a control-plane host with rescheduled pods stops',
          assumed: 'on another host: the node becomes NotReady after the grace period',
          why: 'the leader is unknown; if it is on that host, these pods stay in the endpoints until a new leader acquires the lease, 17s longer by default',
          place: stop.place,
        });
      for (const pod of pods) {
        this.#kill({ set, pod }, host, outage, isGraceful);
        if (!pod.terminating) this.#starts.awaitingHost.getOrInsertComputed(host, (): SelectedPod[] => []).push({ set, pod });
        // A pod that the kubelet has stopped is deleted at once (kubernetes `pkg/registry/core/pod/strategy.go`, CheckGracefulDelete).
        if (!isGraceful && !stop.gone && set.kind !== 'DaemonSet')
          this.stranded.getOrInsertComputed(host, (): SelectedPod[] => []).push({ set, pod });
      }
      const evict = (): void => this.#evictFrom(host, set, stop, stop.gone);
      const toleration = notReadyTolerationTime(set.facts);
      // The pods of a removed node are assumed to be deleted when it would become NotReady.
      if (stop.gone && set.kind !== 'DaemonSet') clock.schedule(stop.at + grace, EVENT_RANK.control, evict);
      else if (toleration !== null) scheduleTaintEviction(this.#run, outage, zoneOf(node), toleration, evict);
    }
  }

  hostReady(host: string): void {
    const stop = this.#run.machines.get(host)?.stop;
    for (const selected of this.#starts.awaitingHost.get(host) ?? []) this.#recover(selected, host, stop);
    this.#starts.awaitingHost.delete(host);
    this.stranded.delete(host);
  }

  markOutOfService(host: string): void {
    const stop = this.#run.machines.get(host)?.stop;
    if (!stop) return;
    this.stranded.delete(host);
    for (const { set } of this.#starts.awaitingHost.get(host) ?? []) if (set.kind !== 'DaemonSet') this.#evictFrom(host, set, stop, true);
  }

  groupNodesStopped(batch: Batch, pods: readonly SelectedPod[], stopOf: () => HostStop, grace: number, downtime: number | undefined): void {
    if (pods.length === 0) return;
    const { population, clock } = this.#run;
    const stop = stopOf();
    const node = batch.count === 1 ? batch.names[0]! : `a node of ${stop.step}`;
    for (const selected of pods) {
      let isDown = true;
      const outage: NodeOutage = { stop, grace, isDown: () => isDown };
      const recover = (act: () => void) => (): void => {
        if (!isDown) return;
        isDown = false;
        act();
      };
      const restart = recover(() => this.#recover(selected, node, stop));
      const evict = recover(() => this.#replace(selected, node, stop, replacementPodName(selected.pod.name)));
      const example = population.classes.find(({ id }) => id === selected.pod.nodeClass)?.example;
      this.#kill(selected, node, outage, reportsPodShutdown(stop, example));
      if (downtime !== undefined) clock.schedule(stop.at + downtime, EVENT_RANK.world, restart);
      const toleration = notReadyTolerationTime(selected.set.facts);
      if (stop.gone) clock.schedule(stop.at + grace, EVENT_RANK.control, evict);
      else if (toleration !== null && (downtime === undefined || downtime > grace + toleration))
        scheduleTaintEviction(this.#run, outage, mainZoneOf(population, batch), toleration, evict);
    }
  }

  #isDown(host: string, { at }: HostStop): boolean {
    const machine = this.#run.machines.get(host);
    return machine?.up === false && machine.stop?.at === at;
  }

  /** Without a graceful shutdown, the pod stays an endpoint until its node is NotReady. A leader change delays only original pods. */
  #kill({ set, pod }: SelectedPod, node: string, { stop, grace, isDown }: NodeOutage, isGraceful: boolean): void {
    if (stop.cutUntil !== undefined) return this.#cutOff({ set, pod }, node, stop, grace);
    const label = `${describePod(pod)} goes down`;
    set.kill(pod.name, this.#terminations.causes({ set, pod }, `${label} with ${describeStopped(node, stop)}`, stop.place, label));
    if (isGraceful || stop.gone) this.#lose({ set, pod }, node, stop.place, true);
    if (isGraceful) return this.#terminations.unlist(set, pod.address, this.#terminations.endpointsLag());
    const unlist = (): void => this.#terminations.unlist(set, pod.address, 0);
    this.#run.clock.schedule(stop.at + grace, EVENT_RANK.network, () =>
      pod.inventoryEntry && isDown() ? afterLeading(this.#run, stop.at, grace, unlist) : unlist(),
    );
  }

  #cutOff({ set, pod }: SelectedPod, node: string, cut: HostStop, grace: number): void {
    const label = `${describePod(pod)} is cut off`;
    set.kill(pod.name, this.#terminations.causes({ set, pod }, `${label} the network with ${node}`, cut.place, label));
    whenNoticed(this.#run, cut, grace, () => this.#terminations.unlist(set, pod.address, 0));
  }

  /** After a network cut, a pod still runs at its address, unless it was evicted meanwhile. */
  #recover({ set, pod }: SelectedPod, node: string, stop: HostStop | undefined): void {
    if (stop?.cutUntil === undefined) return this.#restart({ set, pod }, node, stop?.place ?? pod.place);
    const { clock, choices, writes } = this.#run;
    if (pod.readyAt === undefined) set.add(pod);
    else this.#starts.start({ set, pod }, Math.max(pod.readyAt, clock.now), { hasMoved: false });
    if (set.listed().includes(pod.address) && !this.#unconfirmed.has(pod)) return;
    const question = durationQuestion('a kubelet', 'takes', ' to report its pods after a network cut');
    const delay = choices.range('pods after a cut', PODS_READY_AFTER_CUT, question, stop.place);
    const resume = (): void => {
      if (set.named(pod.name)?.terminating !== false) return;
      if (this.#unconfirmed.delete(pod)) this.#confirmEviction({ set, pod }, node, stop);
      else if (set.isHealthyAt(pod.address)) set.list(pod.address);
    };
    clock.schedule(clock.now + delay, EVENT_RANK.network, () => writes.when(resume));
  }

  #confirmEviction({ set, pod }: SelectedPod, node: string, cut: HostStop): void {
    const name = hasStableIdentity(set) ? pod.name : replacementPodName(pod.name);
    const replace = (): void => this.#replace({ set, pod }, node, cut, name);
    this.#terminations.terminate({ set, pod }, { id: `eviction from ${node}`, place: cut.place }, isBarePod(set) ? undefined : replace);
  }

  /** A pod that is not deleted restarts on its node. */
  #lose({ set, pod }: SelectedPod, node: string, place: Place, isDeleted: boolean): void {
    const { losses, clock } = this.#run;
    if (!losses.tracks(set)) return;
    const cause = { at: clock.now, event: `${describePod(pod)} stops with ${node}`, nodes: [node], place };
    losses.record(set, { pod, cause, isDeleted, isDisruption: isDeleted });
  }

  /** No kubelet confirms the deletion, so StatefulSet pods stay Terminating and volumes stay attached unless it is forced. */
  #evictFrom(host: string, set: PodSet, stop: HostStop, isForced: boolean): void {
    const { population, clock } = this.#run;
    const awaiting = this.#starts.awaitingHost.get(host) ?? [];
    const evicted = awaiting.filter((selected) => selected.set === set);
    if (!this.#isDown(host, stop) || evicted.length === 0) return;
    for (const { pod } of evicted) this.#unconfirmed.add(pod);
    if ((hasStableIdentity(set) && !isForced) || isBarePod(set)) return;
    if (set.facts.attachedVolume && !isForced && !reportsPodShutdown(stop, population.hosts.get(host)?.node))
      return clock.schedule(clock.now + FORCE_DETACH_TIMEOUT, EVENT_RANK.control, () => this.#evictFrom(host, set, stop, true));
    this.#starts.awaitingHost.set(
      host,
      awaiting.filter((selected) => selected.set !== set),
    );
    for (const { pod } of evicted)
      this.#replace({ set, pod }, host, stop, hasStableIdentity(set) ? pod.name : replacementPodName(pod.name));
  }

  #replace({ set, pod }: SelectedPod, node: string, { place, gone }: HostStop, name: string): void {
    const { clock, dependencies } = this.#run;
    this.#lose({ set, pod }, node, place, true);
    // A quota counts a pod that stays Terminating for one grace period after its deletionTimestamp (`QuotaV1Pod`).
    if (gone || name === pod.name) dependencies.release({ set, pod });
    else if (dependencies.hasQuotas)
      clock.schedule(clock.now + 2 * set.facts.grace, EVENT_RANK.control, () => dependencies.release({ set, pod }));
    const reason = { id: `eviction from ${node}`, place };
    this.#create({ set, name, replaced: pod, reason, startTime: startTimeOf(this.#run.choices, set, pod, reason) });
  }

  /**
   * A starting kubelet knows only its static pods, and needs the API for all others (kubernetes `pkg/kubelet/kubelet.go`,
   * makePodSourceConfig; https://kubernetes.io/docs/concepts/workloads/pods/static-pods/).
   */
  #restart({ set, pod }: SelectedPod, node: string, place: Place): void {
    const { choices, writes, clock, losses } = this.#run;
    this.#lose({ set, pod }, node, place, false);
    if (losses.hasFailed(set)) return;
    const keepsAddress =
      isExploredPerPod(set) &&
      choices.fact({
        key: `address after reboot ${node} ${pod.name}`,
        options: ['a new address', 'the same address'],
        what: `the address of ${pod.name} after ${node} is back`,
        place,
      }) === 1;
    if (!keepsAddress) writes.when(() => set.unlist(pod.address));
    const address = keepsAddress ? pod.address : newPodAddress(this.#starts.nextNumber());
    writes.whenReached(() =>
      this.#starts.start({ set, pod: { ...pod, address } }, clock.now + restartTimeOf(set.facts), { hasMoved: false }),
    );
  }
}
