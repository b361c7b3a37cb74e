import type { ApiClient, Inventory, Node } from '../../../model/inventory.js';
import { type Place, placeOf } from '../../../model/place.js';
import type { Cause } from '../../../model/timeline.js';
import type { Machine } from '../nodes/machines.js';
import { kubeconfigOfKubelet, usesLocalApiserver } from '../control-plane/local-apiserver.js';
import { type EvictionRisk, evictionRiskOf, podSetsRunningOn } from '../workload/tolerations.js';
import type { Observer } from './observer.js';
import { isSpareNode, recordNodeImpact } from './spare-nodes.js';
import { zoneOf } from '../nodes/zones.js';
import type { World } from '../engine/world.js';
import { areEvictablePodsKnown } from '../workload/evictable.js';

/** A kubelet whose local API server is down: since when, and when its node was tainted. */
interface Disconnected {
  readonly since: number;
  tainted?: number;
  /** Whether something has relied on the node since it became NotReady. */
  isNoticed?: boolean;
  /** The eviction risk when it was tainted. */
  risk?: EvictionRisk;
}

/**
 * Kubelets that use only their local API server (kubeadm's ControlPlaneKubeletLocalMode) send no heartbeats while it is down, even if other
 * API servers serve. Hosts that are down altogether are left to `observeHosts`.
 */
export function observeLocalKubelets(world: World): Observer | undefined {
  const { before: inventory, choices, machines, clock, workloads, lifecycle, ledger } = world;
  const { grace, toleration } = lifecycle;
  const control = machines.all.filter(({ host }) => host.controlPlane && usesLocalApiserver(inventory, host.node) !== false);
  if (control.length === 0) return undefined;
  const disconnected = new Map<Machine, Disconnected>();
  /** Only consulted once the answer decides whether a node is NotReady. */
  const isLocal = ({ host: { node } }: Machine): boolean =>
    usesLocalApiserver(inventory, node) ??
    choices.fact({
      key: 'way of control-plane kubelets',
      options: ['an API server behind the load balancer', 'only the API server on their own host'],
      what: 'which API server the control-plane kubelets connect to',
      clauses: [
        'the control-plane kubelets connect to an API server behind the load balancer',
        'the control-plane kubelets connect to only the API server on their own host',
      ],
      place: { file: inventory.at.file, pointer: `${inventory.at.pointer}/spec/controlPlane` },
      collect: 'grep server: /etc/kubernetes/kubelet.conf, on each control-plane node',
    }) === 1;
  const later = (delay: number) => clock.wake(clock.now + delay);

  function update(machine: Machine): void {
    const { name } = machine.host;
    const { halted } = machine;
    if (!machine.up || !halted) {
      if (!disconnected.delete(machine)) return;
      recordNodeImpact(ledger, 'node-not-ready', `local ${name}`, null);
      recordNodeImpact(ledger, 'pod-eviction', `local ${name}`, null);
      return;
    }
    const followsCut = halted.code === 'api-server-back-off';
    // A node that was drained for a network cut is under maintenance until it has recovered.
    if (followsCut && machine.stop?.wasDrained) return;
    let known = disconnected.get(machine);
    if (!known) {
      disconnected.set(machine, (known = { since: clock.now }));
      later(grace);
    }
    // While the controller cannot write, nothing changes.
    if (lifecycle.from() === undefined) return;
    const missed = clock.now - known.since >= grace && clock.now - lifecycle.since(known.since) >= grace;
    if (!missed || !isLocal(machine)) return;
    known.isNoticed ||= !isSpareNode(world, name);
    const causes = [halted, localOnlyCause(inventory, machine, known.since)];
    const impact = { class: { node: name }, nodes: 1, causes, isUnnoticed: !known.isNoticed };
    recordNodeImpact(ledger, 'node-not-ready', `local ${name}`, followsCut ? { ...impact, alone: true } : impact);
    if (known.tainted === undefined && lifecycle.state(zoneOf(machine.host.node)) === 'evicting') {
      known.tainted = clock.now;
      known.risk = evictionRiskOf(podSetsRunningOn(workloads, name), areEvictablePodsKnown(inventory, machine.host.node), toleration);
      if (known.risk.after !== null) later(known.risk.after);
    }
    const { tainted, risk } = known;
    if (tainted === undefined || risk === undefined) return;
    const { after, known: all } = risk;
    const evicted = after !== null && clock.now - tainted >= after && clock.now - lifecycle.since(tainted) >= after;
    recordNodeImpact(ledger, 'pod-eviction', `local ${name}`, evicted ? { ...impact, exposure: !all } : null);
  }

  return () => {
    for (const machine of control) update(machine);
  };
}

const placeOfSetting = (kubeconfig: ApiClient | undefined, node: Node): Place =>
  kubeconfig ? placeOf(kubeconfig, 'endpoint') : placeOf(node, 'kubelet/featureGates/ControlPlaneKubeletLocalMode');

const localOnlyCause = (inventory: Inventory, { host: { name, node } }: Machine, at: number): Cause => ({
  at,
  code: 'local-api-server',
  event: `the kubelet on ${name} uses only its local API server, which is down`,
  label: 'its kubelet uses only the local API server',
  place: placeOfSetting(kubeconfigOfKubelet(inventory, node), node),
});
