/** Edges from NetworkPolicies: the access of pods to DNS, the API servers, single addresses and the Services that they refer to. */
import { type ClusterObject, placeBelow } from '../../../model/cluster-object.js';
import { type Inventory, isControlPlane, isDns, type Workload } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { holdersOf, resolveAddress } from '../address-index.js';
import type { Edge } from '../../../model/edge.js';
import { API, DNS, workloadId } from '../entity.js';
import { singleAddressOf } from '../ip-range.js';
import {
  blockContains,
  type Destination,
  denyingPolicy,
  type Direction,
  isolatingPolicies,
  matchesPort,
  policiesByWorkload,
} from '../network-policies.js';
import { servicePort, servicesById, workloadsById } from '../objects.js';
import { backendsOf } from '../selected-pods.js';
import { addressEdges } from './addresses.js';

const KUBERNETES = 'Service default/kubernetes';
const POLICY = { type: 'policy', when: 'run', basis: 'inferred' } as const;

/** Policies see the endpoints of the Service `kubernetes`, not its ClusterIP. */
export const apiServersOf = memoize(
  (inventory: Inventory): { readonly addresses: readonly string[]; readonly destination: Destination } => {
    const service = servicesById(inventory).get(KUBERNETES);
    const addresses =
      service?.endpoints?.flatMap(({ ip }) => ip ?? []) ??
      inventory.nodes.filter(isControlPlane).flatMap(({ internalIP }) => internalIP ?? []);
    return { addresses, destination: { port: typeof service?.targetPort === 'number' ? service.targetPort : undefined, protocol: 'TCP' } };
  },
);

export function policyEdges(inventory: Inventory): Edge[] {
  const selected = [...policiesByWorkload(inventory).keys()];
  if (selected.length === 0) return [];
  const { dns, workloads } = inventory;
  const server = dns && workloads.find((workload) => isDns(workload, dns));
  return [
    ...selected.flatMap((workload) => [
      ...dnsEdges(inventory, workload, server),
      ...blockEdges(inventory, workload, 'egress'),
      ...blockEdges(inventory, workload, 'ingress'),
    ]),
    ...addressEdges(inventory).flatMap((edge) => deniedEdges(inventory, edge)),
  ];
}

const denied = (policy: ClusterObject): Pick<Edge, 'via' | 'place' | 'problem'> => ({
  via: policy.id,
  place: placeOf(policy, 'spec'),
  problem: `${policy.id} denies the connection, and no other policy allows it`,
});

/** Stands in for a DNS server that the input lacks. Its labels are unknown. */
const anyDnsServer = ({ at }: Workload): Workload => ({ name: 'coredns', namespace: 'kube-system', at });

/** A rule for the port of DNS that selects a namespace shows where its author expects DNS, which may run in any namespace. */
const allowsPortInSomeNamespace = (inventory: Inventory, workload: Workload, destination: Destination): boolean =>
  isolatingPolicies(inventory, workload, 'egress')
    .flatMap(({ policy }) => policy!.egress!)
    .some((rule) => rule.ports.length > 0 && matchesPort(rule, destination) && rule.peers.some((peer) => peer.namespaceSelector));

function dnsEdges(inventory: Inventory, workload: Workload, server: Workload | undefined): Edge[] {
  const from = workloadId(workload);
  const [policy] = isolatingPolicies(inventory, workload, 'egress');
  if (!policy || workload === server || inventory.objects?.get(from)?.withoutClusterDns) return [];
  const port = (server && inventory.objects?.get(workloadId(server))?.ports?.find(({ protocol }) => protocol === 'UDP')) ?? {
    port: 53,
    name: 'dns',
  };
  const destination = { ...port, protocol: 'UDP' };
  const mayRunElsewhere = !server && allowsPortInSomeNamespace(inventory, workload, destination);
  const denying = mayRunElsewhere ? undefined : denyingPolicy(inventory, workload, server ?? anyDnsServer(workload), destination);
  const allowed = { via: 'its NetworkPolicies allow DNS', place: placeOf(policy, 'spec') };
  return [{ from, to: DNS, ...POLICY, ...(denying ? denied(denying) : allowed) }];
}

/** A rule for the API servers' addresses shows that the pods use the API. A rule for one address of a node ties them to that node. */
function blockEdges(inventory: Inventory, workload: Workload, direction: Direction): Edge[] {
  const from = workloadId(workload);
  const { addresses, destination } = apiServersOf(inventory);
  return isolatingPolicies(inventory, workload, direction).flatMap((policy) =>
    policy.policy![direction]!.flatMap((rule, index) => {
      const via = `${direction} ipBlock of ${policy.id}`;
      const port = rule.ports.length === 1 ? rule.ports[0]!.port : undefined;
      const singles = rule.peers.flatMap((peer): Edge[] => {
        const host = peer.ipBlock && singleAddressOf(peer.ipBlock.cidr);
        if (!host || holdersOf(inventory, host).length === 0) return [];
        const address = resolveAddress(inventory, host);
        const anyOf = `${policy.id} ${direction} ${index}`;
        return [
          { from, to: address.id, ...POLICY, via, place: placeBelow(policy, peer.pointer), anyOf, ...(port && { port }) },
          ...address.edges,
        ];
      });
      const isSpecific = direction === 'egress' && matchesPort(rule, destination) && (rule.ports.length > 0 || singles.length > 0);
      const peer =
        isSpecific && rule.peers.find((one) => !one.ipBlock?.cidr.endsWith('/0') && addresses.some((ip) => blockContains(one, ip)));
      return peer ? [...singles, { from, to: API, ...POLICY, via, place: placeBelow(policy, peer.pointer) }] : singles;
    }),
  );
}

/** The connection of an address edge to a Service, if policies deny it for every backend. */
function deniedEdges(inventory: Inventory, { from, to, port, when }: Edge): Edge[] {
  const [client, service] = [workloadsById(inventory).get(from), servicesById(inventory).get(to)];
  if (!client || !service) return [];
  const listed = servicePort(inventory, to, port);
  const target = listed?.targetPort ?? listed?.port;
  const policies = backendsOf(inventory, service).map(({ workload }) => {
    const own = inventory.objects?.get(workloadId(workload))?.ports?.find((one) => one.name === target || one.port === target);
    const number = typeof target === 'number' ? target : own?.port;
    const deny = (protocol: string) => denyingPolicy(inventory, client, workload, { port: number, name: own?.name, protocol });
    return listed ? deny(listed.protocol) : deny('UDP') && deny('TCP');
  });
  return policies[0] && policies.every(Boolean) ? [{ from, to, ...POLICY, when, ...denied(policies[0]), ...(port && { port }) }] : [];
}
