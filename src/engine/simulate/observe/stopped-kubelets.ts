import { sumOf } from '../../../model/collections.js';
import type { Cause } from '../../../model/timeline.js';
import { notReadyAfter, type StoppedKubelets } from '../nodes/stopped-kubelets.js';
import { EMPTY_BATCH } from '../plan/batches.js';
import { mainZoneOf, zoneOf } from '../nodes/zones.js';
import type { Taint } from '../../../kubernetes/scheduler/framework.js';
import type { Nodes } from '../actions/stopped-processes.js';
import { isBarePod, hasStableIdentity } from '../workload/pods.js';
import type { DisruptionReason, SelectedPod, Workloads } from '../workload/pod-set.js';
import {
  type EvictionRisk,
  evictionRiskOf,
  podSetsRunningOn,
  notReadyTolerationTime,
  NOT_READY,
  UNREACHABLE,
} from '../workload/tolerations.js';
import { NO_RISK } from './hosts.js';
import type { Observer } from './observer.js';
import { isSpareNode, recordNodeImpact } from './spare-nodes.js';
import type { TaintingMode } from '../nodes/eviction-policy.js';
import type { World } from '../engine/world.js';
import { areEvictablePodsKnown } from '../workload/evictable.js';

/** A NotReady host, or the nodes of a stop that are not simulated individually. */
interface NotReadyNodes {
  readonly zone: string;
  readonly nodes: Nodes;
  readonly risk: EvictionRisk & { readonly nodes: number };
  /** Their pods, which were removed from Service endpoints. */
  unready: readonly SelectedPod[];
  /** Deleted pods that cannot terminate until the kubelet is back. */
  readonly terminating: SelectedPod[];
  tainted?: number | undefined;
}

/** The state of a stop's nodes since they became NotReady. */
interface NotReadyStop {
  hosts: readonly NotReadyNodes[];
  others: NotReadyNodes;
  /** Whether something has relied on one of the nodes since then. */
  isNoticed?: boolean;
  readonly causes: readonly Cause[];
  readonly class: { readonly node?: string };
}

/** A kubelet without its container runtime reports that; a stopped one reports nothing. */
const taintOf = ({ runtime }: StoppedKubelets): Taint => (runtime === undefined ? UNREACHABLE : NOT_READY);

/**
 * Nodes whose kubelet is stopped or has lost its container runtime (kubernetes.io, "What Happens After A Node Restart"). Containers keep
 * running. After the grace period, the nodes and their pods are marked NotReady, which removes the pods from Service endpoints however many
 * nodes are affected (kubernetes `pkg/controller/nodelifecycle`, `MarkPodsNotReady`). Evicted pods are rescheduled.
 */
export function observeStoppedKubelets(world: World): Observer {
  const { stoppedKubelets: stopped, pods, nodeState, clock, lifecycle, ledger } = world;
  const awaited = new Set<StoppedKubelets>();
  const notReady = new Map<StoppedKubelets, NotReadyStop>();
  const isPast = (began: number, delay: number) => clock.now - began >= delay && clock.now - lifecycle.since(began) >= delay;
  const wake = (delay: number) => clock.wake(clock.now + delay);

  /** Replaces pods whose toleration has expired. A StatefulSet waits until the kubelet confirms that the old pod has terminated. */
  function evict(stop: StoppedKubelets, of: NotReadyNodes, mode: TaintingMode): void {
    const tolerationOf = ({ set }: SelectedPod) => notReadyTolerationTime(set.facts, taintOf(stop));
    if (mode === 'cancelled') of.tainted = undefined;
    if (of.tainted === undefined && mode === 'evicting') {
      of.tainted = clock.now;
      for (const after of new Set([of.risk.after, ...of.unready.map(tolerationOf)])) if (after !== null) wake(after);
    }
    if (!isEvicted(of)) return;
    of.unready = of.unready.filter((chosen) => {
      const { set, pod } = chosen;
      const toleration = tolerationOf(chosen);
      if (toleration === null || !isPast(of.tainted!, toleration) || set.named(pod.name)?.terminating !== false) return true;
      if (hasStableIdentity(set) || isBarePod(set)) of.terminating.push(chosen);
      // The old pod keeps running without traffic until its kubelet is back.
      else pods.surge(chosen, reasonOf(stop), undefined);
      return false;
    });
  }

  const isEvicted = ({ tainted, risk: { after } }: NotReadyNodes): boolean =>
    tainted !== undefined && after !== null && isPast(tainted, after);

  function update(stop: StoppedKubelets, modeOf: (zone: string) => TaintingMode): void {
    const delay = notReadyAfter(stop, lifecycle.grace);
    if (stop.downtime < delay) return;
    if (!awaited.has(stop)) wake(delay);
    awaited.add(stop);
    // While the controller cannot write, nothing changes.
    if (lifecycle.from() === undefined || !isPast(stop.at, delay)) return;
    let of = notReady.get(stop);
    if (!of) notReady.set(stop, (of = markNotReady(world, stop)));
    of.isNoticed ||= !areSpareNodes(world, stop);
    const impact = { class: of.class, causes: of.causes, isUnnoticed: !of.isNoticed };
    // A drained node is under maintenance, like one that is rebooted, until it is uncordoned.
    const isOutage = !nodeState.isBatchDrained(stop.batch);
    recordNodeImpact(ledger, 'node-not-ready', `stopped ${stop.step}`, isOutage ? { ...impact, nodes: stop.concurrent } : null);
    const all = [...of.hosts, of.others];
    for (const nodes of all) evict(stop, nodes, modeOf(nodes.zone));
    const evicted = all.filter(isEvicted);
    const nodes = evicted.reduce((sum, { risk }) => sum + risk.nodes, 0);
    const exposure = evicted.every(({ risk }) => !risk.known);
    recordNodeImpact(ledger, 'pod-eviction', `stopped ${stop.step}`, nodes > 0 ? { ...impact, nodes, exposure } : null);
  }

  /** The nodes of a stop whose kubelets have started are Ready again. */
  function recover(stop: StoppedKubelets, of: NotReadyStop): void {
    const remaining = new Set(stop.hosts);
    const isStopped = ({ nodes }: NotReadyNodes): boolean => remaining.has(nodes.hosts[0]!);
    const started = of.hosts.filter((host) => !isStopped(host));
    const classes = new Map([...of.others.nodes.classes].map(([id, count]) => [id, count - (stop.classes.get(id) ?? 0)]));
    markUnschedulable(world, stop, { hosts: started.flatMap(({ nodes }) => nodes.hosts), classes }, false);
    of.hosts = of.hosts.filter(isStopped);
    of.others = { ...notReadyGroupNodes(world, stop), tainted: of.others.tainted };
    for (const { set, pod } of started.flatMap(({ unready }) => unready)) {
      set.markedNotReady?.delete(pod.name);
      const now = set.named(pod.name);
      if (now?.alive && !now.terminating && now.address === pod.address) set.list(pod.address);
    }
    for (const chosen of started.flatMap(({ terminating }) => terminating)) pods.evict(chosen, reasonOf(stop), undefined);
    if (stop.concurrent > 0) return;
    notReady.delete(stop);
    recordNodeImpact(ledger, 'node-not-ready', `stopped ${stop.step}`, null);
    recordNodeImpact(ledger, 'pod-eviction', `stopped ${stop.step}`, null);
  }

  return () => {
    if (stopped.length === 0 && notReady.size === 0) return;
    // Each start replaces `classes`.
    for (const [stop, of] of notReady) if (of.others.nodes.classes !== stop.classes) recover(stop, of);
    const modes = new Map<string, TaintingMode>();
    const modeOf = (zone: string): TaintingMode => modes.getOrInsertComputed(zone, () => lifecycle.state(zone));
    for (const stop of stopped) update(stop, modeOf);
  };
}

/** The pods of nodes that are not simulated individually are not followed. */
const areSpareNodes = (world: World, { hosts, classes }: Nodes): boolean =>
  [...classes.values()].every((count) => count === 0) && hosts.every((host) => isSpareNode(world, host));

const markUnschedulable = ({ nodeState }: World, stop: StoppedKubelets, nodes: Nodes, on: boolean): void =>
  nodeState.taint({ ...EMPTY_BATCH, ...nodes }, { key: taintOf(stop).key, effect: 'NoSchedule' }, on);

function markHostNotReady(world: World, stop: StoppedKubelets, host: string, because: readonly Cause[]): NotReadyNodes {
  const { before, population, workloads, pods, nodeState, lifecycle } = world;
  const { node } = population.hosts.get(host)!;
  const unready = [...pods.select(undefined, [host]), ...daemonSetPods(workloads, host)].filter(({ pod }) => pod.alive);
  for (const { set, pod } of unready) {
    set.removeEndpoint(pod.address, because);
    (set.markedNotReady ??= new Map()).set(pod.name, host);
  }
  const risk = nodeState.isDrained(host)
    ? NO_RISK
    : evictionRiskOf(podSetsRunningOn(workloads, host), areEvictablePodsKnown(before, node), lifecycle.toleration, taintOf(stop));
  return { zone: zoneOf(node), nodes: { hosts: [host], classes: new Map() }, risk: { ...risk, nodes: 1 }, unready, terminating: [] };
}

function notReadyGroupNodes({ before, population, lifecycle }: World, { batch, classes }: StoppedKubelets): NotReadyNodes {
  const nodes = sumOf(population.classes, ({ id, example }) => (areEvictablePodsKnown(before, example) ? 0 : (classes.get(id) ?? 0)));
  const risk = { after: nodes > 0 ? lifecycle.toleration : null, known: false, nodes };
  return { zone: mainZoneOf(population, batch), nodes: { hosts: [], classes }, risk, unready: [], terminating: [] };
}

function markNotReady(world: World, stop: StoppedKubelets): NotReadyStop {
  const { hosts, classes, concurrent } = stop;
  const causes = stopCauses(stop);
  const because = [...causes, endpointsRemovedCause(stop, world.clock.now)];
  markUnschedulable(world, stop, { hosts, classes }, true);
  return {
    hosts: hosts.map((host) => markHostNotReady(world, stop, host, because)),
    others: notReadyGroupNodes(world, stop),
    causes,
    class: concurrent === 1 && hosts[0] !== undefined ? { node: hosts[0] } : {},
  };
}

/** `pods.select` leaves these out. */
const daemonSetPods = (workloads: Workloads, host: string): SelectedPod[] =>
  workloads
    .on(host)
    .filter(({ facts }) => facts.kind === 'DaemonSet')
    .flatMap((set) => set.podsOn(host).flatMap((pod) => (!pod.terminating ? [{ set, pod }] : [])));

const reasonOf = ({ step, place }: StoppedKubelets): DisruptionReason => ({ id: `eviction at ${step}`, place });

const stopCauses = ({ step, concurrent, at, place, runtime }: StoppedKubelets): readonly Cause[] => [
  {
    at,
    code: runtime ? 'runtime-stopped' : 'kubelet-stopped',
    event: runtime
      ? `${step} stops ${runtime} on ${concurrent === 1 ? 'a node' : `${concurrent} nodes`}: containers keep running, but none can start or stop, and exec probes fail`
      : `${step} stops the kubelet${concurrent === 1 ? ' of a node' : `s of ${concurrent} nodes`}; containers keep running`,
    label: runtime
      ? `${runtime} goes down${concurrent === 1 ? '' : ` on ${concurrent} nodes`}: containers cannot start or stop`
      : concurrent === 1
        ? 'a kubelet goes down'
        : `${concurrent} kubelets go down`,
    place,
  },
];

const endpointsRemovedCause = ({ step, place }: StoppedKubelets, at: number): Cause => ({
  at,
  event: `the nodes of ${step} are NotReady, so their running pods are removed from Service endpoints`,
  label: 'their running pods are removed from Service endpoints',
  place,
});
