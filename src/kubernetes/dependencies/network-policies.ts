/** What NetworkPolicies allow (https://kubernetes.io/docs/concepts/services-networking/network-policies/). */
import type { ClusterObject, PolicyPeer, PolicyRule } from '../../model/cluster-object.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { NAMESPACE_NAME } from '../scheduler/selection.js';
import { findByLabels, matchesLabelSelector, requirementsOf } from '../selector.js';
import { type LabelSelector } from '../../model/cluster-object.js';
import { workloadId } from './entity.js';
import { isInRange } from './ip-range.js';
import { objectsOfKind } from './objects.js';

export type Direction = 'ingress' | 'egress';

/** The port that the packet has after a Service translated it. Undefined parts match every rule. */
export interface Destination {
  readonly port: number | undefined;
  readonly name?: string | undefined;
  readonly protocol: string;
}

/** The policies that select each workload. They do not apply to pods on the host network with most network plugins. */
export const policiesByWorkload = memoize((inventory: Inventory): ReadonlyMap<Workload, readonly ClusterObject[]> => {
  const found = new Map<Workload, ClusterObject[]>();
  for (const object of objectsOfKind(inventory, 'NetworkPolicy')) {
    const selector = object.policy?.podSelector;
    for (const workload of selector ? findByLabels(inventory.workloads, object.namespace, selector.matchLabels) : [])
      if (matchesLabelSelector(workload.labels ?? {}, selector!) && !inventory.objects?.get(workloadId(workload))?.hostNetwork)
        found.set(workload, [...(found.get(workload) ?? []), object]);
  }
  return found;
});

export const isolatingPolicies = (inventory: Inventory, workload: Workload, direction: Direction): ClusterObject[] =>
  (policiesByWorkload(inventory).get(workload) ?? []).filter(({ policy }) => policy![direction]);

export function matchesPort({ ports }: PolicyRule, destination: Destination): boolean {
  return (
    ports.length === 0 ||
    ports.some(({ port, endPort, protocol }) => {
      if (protocol !== destination.protocol) return false;
      if (port === undefined || destination.port === undefined) return true;
      return typeof port === 'string' ? port === destination.name : destination.port >= port && destination.port <= (endPort ?? port);
    })
  );
}

export const blockContains = ({ ipBlock }: PolicyPeer, address: string): boolean =>
  ipBlock !== undefined && isInRange(address, ipBlock.cidr) && !ipBlock.except.some((cidr) => isInRange(address, cidr));

/** Whether a workload may connect to an address outside the pod network, such as that of an API server which a plan adds. */
export function allowsAddress(inventory: Inventory, workload: Workload, address: string, destination: Destination): boolean {
  const policies = isolatingPolicies(inventory, workload, 'egress');
  const allows = (rule: PolicyRule): boolean =>
    matchesPort(rule, destination) && (rule.peers.length === 0 || rule.peers.some((peer) => blockContains(peer, address)));
  return policies.length === 0 || policies.some(({ policy }) => policy!.egress!.some(allows));
}

/** True if the labels of the namespace are unknown. */
function mayMatchNamespace({ objects }: Inventory, namespace: string, selector: LabelSelector): boolean {
  const labels = objects?.get(`Namespace ${namespace}`)?.labels;
  const known = labels ? selector : { matchExpressions: requirementsOf(selector).filter(({ key }) => key === NAMESPACE_NAME) };
  return matchesLabelSelector({ ...labels, [NAMESPACE_NAME]: namespace }, known);
}

/** Whether an `ipBlock` matches pods depends on the network plugin, so it may. */
function mayMatchPeer(inventory: Inventory, peer: PolicyPeer, policy: ClusterObject, other: Workload): boolean {
  const { namespace = 'default', labels, pods } = other;
  if (peer.ipBlock) return pods?.some(({ ip }) => ip === undefined || blockContains(peer, ip)) ?? true;
  const { podSelector, namespaceSelector } = peer;
  if (namespaceSelector ? !mayMatchNamespace(inventory, namespace, namespaceSelector) : namespace !== policy.namespace) return false;
  if (!podSelector || !labels) return true;
  return matchesLabelSelector(labels, podSelector) || !!pods?.some((pod) => pod.labels && matchesLabelSelector(pod.labels, podSelector));
}

/** A policy that isolates one of two workloads, if no policy can allow the connection. Undefined if it is or may be allowed. */
export function denyingPolicy(
  inventory: Inventory,
  client: Workload,
  server: Workload,
  destination: Destination,
): ClusterObject | undefined {
  function denies(own: Workload, direction: Direction, other: Workload): ClusterObject | undefined {
    // Traffic of the host network has the address of a node, which network plugins treat differently.
    if (inventory.objects?.get(workloadId(other))?.hostNetwork) return undefined;
    const policies = isolatingPolicies(inventory, own, direction);
    const allows = (policy: ClusterObject): boolean =>
      policy.policy![direction]!.some(
        (rule) =>
          matchesPort(rule, destination) &&
          (rule.peers.length === 0 || rule.peers.some((peer) => mayMatchPeer(inventory, peer, policy, other))),
      );
    return policies.some(allows) ? undefined : policies[0];
  }
  return denies(client, 'egress', server) ?? denies(server, 'ingress', client);
}
