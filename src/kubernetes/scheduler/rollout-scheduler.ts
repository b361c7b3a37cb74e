import { constraintsAmong } from './constraints.js';
import { NodeAffinity } from './filters/node-affinity.js';
import { NodeResourcesFit } from './filters/node-resources-fit.js';
import { isCordoned, NodeUnschedulable } from './filters/node-unschedulable.js';
import { TaintToleration, toleratesControlPlane } from './filters/taint-toleration.js';
import { volumeBoundTo } from './filters/volume-binding.js';
import type { ClusterView, IncomingPod, PodTemplate } from './framework.js';
import { createPodCounters, increment, type PodListener } from './pod-counts.js';
import { describeRejections, FILTERS, prepareFilters } from './run-filters.js';
import { amountsOf } from '../quantity.js';
import {
  type Inventory,
  isControlPlane,
  labelOf,
  namesOfNode,
  type Node,
  someNodeHasLabels,
  type Workload,
  type Pod,
} from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';

/** What one pod of a workload takes from its node. */
export const podRequests = ({ requests = {} }: Pick<Pod, 'requests'>): Record<string, number> => ({ ...amountsOf(requests), pods: 1 });

interface Host {
  readonly name: string;
  readonly node: Node;
  readonly zone: string | undefined;
  /** Unrequested resources, where known. */
  readonly free: Record<string, number>;
  readonly ports: Map<Workload, NonNullable<Workload['hostPorts']>>;
  pods: number;
}

export type Placement = { readonly node: string } | { readonly reason: string; readonly lacksCapacity: boolean };

/** Places the pods of a rollout on the nodes of a snapshot. The result depends only on names and facts, never on input order. */
export class RolloutScheduler {
  private readonly hosts = new Map<string, Host>();
  private readonly inventory: Inventory;
  private readonly view: ClusterView;
  /** The nodes of the pods that were placed, by workload. */
  private readonly bound = new Map<PodTemplate, string[]>();
  private readonly listeners = new Map<PodTemplate, PodListener[]>();

  /** The pods of the `released` workloads leave their nodes. Those of the `incoming` ones are placed with `begin`. */
  constructor(inventory: Inventory, released: ReadonlySet<Workload>, incoming: readonly Workload[]) {
    this.inventory = inventory;
    for (const node of inventory.nodes.toSorted((a, b) => (a.name < b.name ? -1 : 1)))
      for (const host of hostsOf(node)) this.hosts.set(host.name, host);
    for (const workload of inventory.workloads) this.visitHosts(workload, (host) => account(host, workload, 1, !host.node.requested));
    for (const workload of released) this.visitHosts(workload, (host) => account(host, workload, -1, true));
    const running = lazy(() => new Map<PodTemplate, Workload>(inventory.workloads.map((workload) => [workload, workload])));
    const noNodes = new Set<string>();
    this.view = {
      nodes: [...this.hosts.values()],
      workloads: [...inventory.workloads.filter((workload) => workload.pods && !released.has(workload)), ...incoming],
      countPods: createPodCounters((workload, listener) => {
        const listed = running().get(workload);
        if (listed) this.visitHosts(listed, ({ name }) => listener(name, 1, false));
        for (const node of this.bound.get(workload) ?? []) listener(node, 1, false);
        this.listeners.getOrInsertComputed(workload, (): PodListener[] => []).push(listener);
      }),
      isCordoned: ({ node }) => isCordoned(node),
      addedTaint: () => undefined,
      usedPorts: ({ name }) => [...this.hosts.get(name)!.ports.values()].flat(),
      freeResources: ({ name, node }) => node.allocatable && this.hosts.get(name)!.free,
      excludedNodes: (tainted) => (tainted ? cordoned : noNodes),
    };
    const cordoned = new Set(this.view.nodes.filter(this.view.isCordoned).map(({ name }) => name));
  }

  /** Visits the host of each listed pod. */
  private visitHosts({ pods = [] }: Workload, visit: (host: Host) => void): void {
    for (const { node = '' } of pods) {
      const host = this.hosts.get(node);
      if (host) visit(host);
    }
  }

  private add(workload: Workload, host: Host): void {
    account(host, workload, 1, true);
    this.bound.getOrInsertComputed(workload, (): string[] => []).push(host.name);
    for (const listener of this.listeners.get(workload) ?? []) listener(host.name, 1, false);
  }

  /** The workloads whose pods must be placed before those of this one. */
  affinityTargets(workload: Workload): readonly PodTemplate[] {
    return constraintsAmong(this.view.workloads)(workload).affinity.flatMap(({ selected }) => selected);
  }

  /** Starts placing the pods of one workload. Unless `rebalance` is set, pods stay where they fit, so that a guess raises no finding. */
  begin(workload: Workload, rebalance: boolean): WorkloadPlacer {
    const isDaemonSet = workload.kind === 'DaemonSet';
    const filters = isDaemonSet ? FILTERS.filter((filter) => filter !== NodeUnschedulable) : FILTERS;
    const base = incomingPod(workload, this.inventory);
    const hosts = [...this.hosts.values()];
    const mismatch = prepareFilters([TaintToleration, NodeAffinity], base, this.view);
    const eligible = hosts.filter((host) => !mismatch(host));
    const spread: Spread = { byHost: new Map(), byZone: new Map() };
    const bind = (node: string): Placement => {
      const host = this.hosts.get(node);
      if (!host) return { node };
      this.add(workload, host);
      increment(spread.byHost, host, 1);
      increment(spread.byZone, host.zone, 1);
      return { node };
    };
    const withoutCapacity = filters.filter((filter) => filter !== NodeResourcesFit);
    const place: WorkloadPlacer['place'] = (current, pinned, volumes) => {
      const pod = { ...base, volumes: pinned ? volumeBoundTo('metadata.name', current!) : volumes };
      const check = prepareFilters(filters, pod, this.view);
      const candidates = pinned ? [this.hosts.get(current!) ?? []].flat() : eligible;
      const fitting = candidates.filter((host) => !check(host));
      if (fitting.length > 0) return bind(preferredHost(fitting, rebalance, current, spread).name);
      const otherCheck = prepareFilters(withoutCapacity, pod, this.view);
      const reason = describeRejections((isDaemonSet ? candidates : hosts).map((host) => check(host) ?? []));
      return { reason, lacksCapacity: candidates.some((host) => !otherCheck(host)) };
    };
    const surgeObstacle = (): string | undefined => {
      const check = prepareFilters(withoutCapacity, { ...base, isNewRevision: true }, this.view);
      return eligible.some((host) => !check(host)) ? undefined : describeRejections(hosts.map((host) => check(host) ?? []));
    };
    const fitting: WorkloadPlacer['fitting'] = (volumes) => {
      const check = prepareFilters(filters, { ...base, volumes }, this.view);
      return eligible.flatMap((host) => (check(host) ? [] : host.name));
    };
    return { eligible: eligible.map(({ name }) => name), bind, place, fitting, surgeObstacle };
  }
}

export interface WorkloadPlacer {
  readonly eligible: readonly string[];
  /** Leaves a running pod on its node. */
  readonly bind: (node: string) => Placement;
  /** Chooses a node for a new pod. It prefers the `current` node of the pod that it replaces, and requires it if `pinned`. */
  readonly place: (current: string | undefined, pinned: boolean, volumes: IncomingPod['volumes']) => Placement;
  /** The nodes that can take one more pod now. */
  readonly fitting: (volumes: IncomingPod['volumes']) => string[];
  /** Why one more pod fits on no node, whatever the capacity. Undefined if it fits. */
  readonly surgeObstacle: () => string | undefined;
}

interface Spread {
  readonly byHost: Map<Host, number>;
  readonly byZone: Map<string | undefined, number>;
}

const incomingPod = (workload: Workload, inventory: Inventory): IncomingPod => ({
  template: workload,
  requests: podRequests(workload),
  volumes: undefined,
  selectorIsKnown: someNodeHasLabels(inventory, workload.nodeSelector),
  onControlPlane: workload.tolerations?.some(toleratesControlPlane) ?? false,
  isNewRevision: false,
});

function preferredHost(fitting: readonly Host[], rebalance: boolean, current: string | undefined, { byHost, byZone }: Spread): Host {
  const preference = (a: Host, b: Host): number =>
    Number(isControlPlane(a.node)) - Number(isControlPlane(b.node)) ||
    (byHost.get(a) ?? 0) - (byHost.get(b) ?? 0) ||
    Number(b.name === current) - Number(a.name === current) ||
    (byZone.get(a.zone) ?? 0) - (byZone.get(b.zone) ?? 0) ||
    a.pods - b.pods;
  const staying = rebalance ? undefined : fitting.find(({ name }) => name === current);
  return staying ?? fitting.reduce((best, host) => (preference(host, best) < 0 ? host : best));
}

function hostsOf(node: Node): Host[] {
  const requested = amountsOf(node.requested ?? {});
  const free = Object.entries(amountsOf(node.allocatable ?? {})).map(([name, amount]) => [name, amount - (requested[name] ?? 0)] as const);
  const names = namesOfNode(node);
  const zone = labelOf(node, 'topology.kubernetes.io/zone');
  return names.map((name) => ({ name, node, zone, free: Object.fromEntries(free), ports: new Map(), pods: 0 }));
}

function account(host: Host, workload: Workload, pods: 1 | -1, withResources: boolean): void {
  host.pods += pods;
  if (pods < 0) host.ports.delete(workload);
  else if (workload.hostPorts) host.ports.set(workload, workload.hostPorts);
  if (!withResources) return;
  for (const [name, amount] of Object.entries(podRequests(workload))) if (host.free[name] !== undefined) host.free[name] -= pods * amount;
}
