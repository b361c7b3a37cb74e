/**
 * Where the Service default/kubernetes leads. Each API server renews a lease on the address that it advertises, and the leased addresses
 * are the endpoints. Nothing checks that an address answers (kubernetes `pkg/controlplane/reconcilers/lease.go`).
 */
import { placeBelow } from '../model/cluster-object.js';
import { type Inventory, isControlPlane, namesOfNode } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { type Place, placeOf } from '../model/place.js';
import { holdersOf, VIRTUAL_IP } from './dependencies/address-index.js';
import { API, nodeId } from './dependencies/entity.js';
import { type EntityId } from '../model/edge.js';
import { hostKey } from './dependencies/ip-range.js';
import { objectsOfKind, servicesById } from './dependencies/objects.js';

export const API_SERVICE: EntityId = 'Service default/kubernetes';

export interface ApiService {
  readonly place: Place;
  /** The control-plane nodes whose own address is no endpoint. */
  readonly omitted: ReadonlySet<string>;
  /** For an API server that advertises the address of another node: that node. */
  readonly advertisedBy: ReadonlyMap<string, string>;
  /** The node whose address the configuration gives to every API server that joins. */
  readonly pinnedTo: string | undefined;
  /** The endpoint is an address that the API servers share, such as that of their load balancer. */
  readonly isBalanced: boolean;
  /** The endpoints that cannot be assigned to a node or a load balancer. */
  readonly unresolved: readonly string[];
}

interface Address {
  readonly host: string;
  readonly place: Place;
}

/** Excludes a variable, a redacted value, and the unspecified address, for which an API server chooses one of its own. */
const isSpecific = (host: string): boolean => /^[\da-f.:]+$/i.test(host) && /[^0.:]/.test(host);

const advertisedAddresses = (inventory: Inventory): ReadonlyMap<string, Address> =>
  new Map(
    objectsOfKind(inventory, 'Pod').flatMap((pod) => {
      const { node, advertises: own } = pod;
      return node && own && isSpecific(own.host) ? [[node, { host: own.host, place: placeBelow(pod, own.pointer) }] as const] : [];
    }),
  );

function configuredAddress({ controlPlane }: Inventory): Address | undefined {
  const host = controlPlane?.apiserver?.flags?.['advertise-address'];
  return host && isSpecific(host) ? { host, place: placeOf(controlPlane, 'apiserver/flags/advertise-address') } : undefined;
}

const listedEndpoints = (inventory: Inventory): Address[] =>
  (servicesById(inventory).get(API_SERVICE)?.endpoints ?? []).flatMap((one) =>
    one.ip === undefined || one.ready === false ? [] : { host: one.ip, place: placeOf(one) },
  );

const isShared = (inventory: Inventory, { host }: Address): boolean =>
  holdersOf(inventory, host).some(({ id, via }) => id === API || id.startsWith('LoadBalancer ') || via === VIRTUAL_IP);

/** Undefined if the control plane has no nodes, or the input shows neither endpoints nor advertised addresses. */
export const apiServiceOf = memoize((inventory: Inventory): ApiService | undefined => {
  const nodes = inventory.nodes.filter(isControlPlane);
  const servers = nodes.flatMap(namesOfNode);
  const [running, configured, listed] = [advertisedAddresses(inventory), configuredAddress(inventory), listedEndpoints(inventory)];
  const addressOf = (server: string): Address | undefined => running.get(server) ?? (listed.length > 1 ? undefined : configured);
  const endpoints = listed.length > 0 ? listed : servers.flatMap((server) => addressOf(server) ?? []);
  if (servers.length === 0 || endpoints.length === 0) return undefined;

  function nodeAt(address: Address | undefined): string | undefined {
    if (!address) return undefined;
    const holders = holdersOf(inventory, address.host).filter(({ via }) => via !== VIRTUAL_IP);
    const holder = servers.find((server) => holders.some(({ id }) => id === nodeId(server)));
    // A Node does not list the addresses of its other interfaces.
    const advertisers = servers.filter((server) => hostKey(running.get(server)?.host ?? '') === hostKey(address.host));
    return holder ?? (advertisers.length === 1 && !isShared(inventory, address) ? advertisers[0] : undefined);
  }

  const advertisedBy = new Map(
    servers.map((server) => [server, nodeAt(addressOf(server)) ?? server] as const).filter(([server, node]) => server !== node),
  );
  const reached = new Set(endpoints.map(nodeAt));
  const others = endpoints.filter((address) => nodeAt(address) === undefined);
  const unknown = [...new Set(others.filter((address) => !isShared(inventory, address)).map(({ host }) => host))];
  // A node that is down becomes an endpoint when it returns.
  const absent = nodes.flatMap((node) => (node.ready === false ? [] : namesOfNode(node))).filter((server) => !reached.has(server));
  return {
    place: endpoints[0]!.place,
    omitted: new Set(
      [...advertisedBy.keys(), ...(listed.length > 0 && others.length === 0 ? absent : [])].filter((one) => !reached.has(one)),
    ),
    advertisedBy,
    pinnedTo: nodeAt(configured),
    isBalanced: others.length === endpoints.length && unknown.length === 0,
    unresolved: unknown.length === absent.length ? [] : unknown,
  };
});
