/** The entities that an address or host name leads to. Each look-up takes constant time. */
import { placeBelow } from '../../model/cluster-object.js';
import { apiBalancer, type Inventory, type LoadBalancer, findNode } from '../../model/inventory.js';
import { memoize } from '../../model/memoize.js';
import { type Place, placeOf } from '../../model/place.js';
import type { Edge } from '../../model/edge.js';
import { addressId, API, entityId, nodeId, serviceId } from './entity.js';
import { type EntityId } from '../../model/edge.js';
import { hostKey, isLoopback } from './ip-range.js';
import { objectsOfKind, servicesById } from './objects.js';

export interface Holder {
  readonly id: EntityId;
  /** The role of the address for the entity that holds it, for messages. */
  readonly via: string;
  readonly place: Place;
  /** The address as its holder spells it. */
  readonly host: string;
}

/** `host:port`, with or without a scheme. */
export function splitEndpoint(endpoint: string): { readonly host: string; readonly port?: number } {
  const [, bracketed, name, port] = /^(?:\w+:\/\/)?(?:\[([^\]]+)\]|([^:/]+))(?::(\d+))?(?:\/.*)?$/.exec(endpoint) ?? [];
  return { host: (bracketed ?? name ?? endpoint).toLowerCase(), ...(port !== undefined && { port: Number(port) }) };
}

const holdersByHost = memoize((inventory: Inventory): ReadonlyMap<string, readonly Holder[]> => {
  const index = new Map<string, Holder[]>();
  function add(host: string | undefined, id: EntityId, via: string, place: Place): void {
    if (host === undefined || host === 'None' || host === '0.0.0.0' || isLoopback(host)) return;
    const others = index.get(hostKey(host));
    if (!others) index.set(hostKey(host), [{ id, via, place, host }]);
    else if (!others.some((other) => other.id === id)) others.push({ id, via, place, host });
  }
  for (const node of inventory.nodes) {
    if (node.count !== undefined) continue;
    add(node.internalIP, nodeId(node.name), 'node address', placeOf(node, 'internalIP'));
    add(node.name, nodeId(node.name), 'node name', placeOf(node, 'name'));
  }
  const addBalancer = (one: LoadBalancer): void => add(one.address, `LoadBalancer ${one.name}`, 'virtual address', placeOf(one, 'address'));
  for (const balancer of inventory.loadBalancers) if (balancer.vendor) addBalancer(balancer);
  // Without a known proxy behind it, a virtual IP leads to the node that holds it.
  for (const { address, instances } of inventory.virtualIps ?? [])
    if (!index.has(hostKey(address))) for (const one of instances) if (one.node) add(address, nodeId(one.node), VIRTUAL_IP, placeOf(one));
  for (const balancer of inventory.loadBalancers) if (!index.has(hostKey(balancer.address ?? ''))) addBalancer(balancer);
  for (const service of inventory.services) {
    add(service.clusterIP, serviceId(service), 'ClusterIP', placeOf(service, 'clusterIP'));
    for (const ip of service.externalIPs ?? []) add(ip, serviceId(service), 'external IP', placeOf(service, 'externalIPs'));
  }
  for (const object of inventory.objects?.values() ?? [])
    for (const { host, pointer } of object.addresses ?? [])
      add(host, object.id, OWN_ADDRESS[object.kind] ?? ROUTE_HOST, placeBelow(object, pointer));
  const { controlPlane, apiClients = [] } = inventory;
  // A balancer that listens on all of its addresses has none in its configuration.
  const balancer = apiBalancer(inventory);
  const behindEndpoint = balancer && balancer.address === undefined ? `LoadBalancer ${balancer.name}` : API;
  for (const source of [...apiClients, ...(controlPlane ? [controlPlane] : [])]) {
    const host = source.endpoint && splitEndpoint(source.endpoint).host;
    if (host && !index.has(hostKey(host))) add(host, behindEndpoint, 'API endpoint', placeOf(source, 'endpoint'));
  }
  return index;
});

export const VIRTUAL_IP = 'virtual IP';
export const ROUTE_HOST = 'host of a route';
const OWN_ADDRESS: Readonly<Record<string, string>> = { Node: 'node address', Service: 'load balancer address' };

export const holdersOf = (inventory: Inventory, host: string): readonly Holder[] => holdersByHost(inventory).get(hostKey(host)) ?? [];

/** The name of the node whose own address or host name this is. A fully qualified name also matches by its first label. */
export function nodeAt(inventory: Inventory, host: string): string | undefined {
  const holder = holdersOf(inventory, host).find(({ id, via }) => id.startsWith('Node ') && via !== VIRTUAL_IP);
  const name = holder?.id.slice('Node '.length) ?? host.toLowerCase().replace(/\..*/, '');
  const node = findNode(inventory, name);
  return node && (node.count === undefined || node.name !== name) ? name : undefined;
}

/** The entity of an address, and the edges from it to what holds it. Some load balancers list node addresses as their own. */
export function resolveAddress(inventory: Inventory, host: string): { readonly id: EntityId; readonly edges: readonly Edge[] } {
  const all = holdersOf(inventory, host);
  const nodes = all.filter(({ id }) => id.startsWith('Node '));
  const holders = nodes.length > 0 ? nodes : all;
  const from = addressId(holders[0]?.host ?? host);
  const edges = holders.map(
    ({ id, via, place }): Edge => ({ from, to: id, type: 'address', when: 'run', basis: 'stated', via, place, anyOf: 'holder' }),
  );
  return { id: from, edges };
}

const servicesByNodePort = memoize(
  (inventory: Inventory): ReadonlyMap<number | undefined, EntityId> =>
    new Map(
      objectsOfKind(inventory, 'Service').flatMap(({ id, ports = [] }) =>
        ports.flatMap(({ nodePort }) => (nodePort ? [[nodePort, id]] : [])),
      ),
    ),
);

/** The Service that a port of a node's address leads to. */
export function serviceAtNodePort(inventory: Inventory, host: string, port: number | undefined): EntityId | undefined {
  const isNode = isLoopback(host) || holdersOf(inventory, host).some(({ id }) => id.startsWith('Node '));
  return isNode ? servicesByNodePort(inventory).get(port) : undefined;
}

export interface ServiceName {
  readonly id: EntityId;
  /** The name of one pod behind a headless Service. */
  readonly pod?: string;
  /** It contains `.svc`, so it names a Service whether or not that exists. */
  readonly isQualified: boolean;
}

/** What a name resolves to in a namespace (https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/). */
export function serviceNamed(inventory: Inventory, host: string, namespace: string | undefined): ServiceName | undefined {
  const labels = host.split('.');
  const svc = labels.indexOf('svc', 2);
  if (svc === 2 || svc === 3)
    return { id: entityId('Service', labels[svc - 1], labels[svc - 2]!), ...(svc === 3 && { pod: labels[0]! }), isQualified: true };
  const [first = '', second = '', third] = labels;
  const candidates: readonly (readonly [string | undefined, string, string?])[][] = [
    [[namespace, first]],
    [
      [namespace, second, first],
      [second, first],
    ],
    [[third, second, first]],
  ];
  for (const [scope, name, pod] of candidates[labels.length - 1] ?? []) {
    const id = entityId('Service', scope, name);
    const service = servicesById(inventory).get(id);
    if (service && (pod === undefined || (service.clusterIP ?? 'None') === 'None')) return { id, ...(pod && { pod }), isQualified: false };
  }
  return undefined;
}
