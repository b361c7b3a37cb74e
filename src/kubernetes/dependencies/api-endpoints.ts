/** The address at which each client reaches the API, and what is behind that address. */
import { type ApiClient, type Inventory, type LoadBalancer, type Node, findNode } from '../../model/inventory.js';
import type { VirtualIp } from '../../model/virtual-ip.js';
import { memoize } from '../../model/memoize.js';
import { type Place, placeOf } from '../../model/place.js';
import { platformOf } from '../platforms/detect.js';
import { holdersOf, splitEndpoint, nodeAt } from './address-index.js';
import type { Edge } from '../../model/edge.js';
import type { EntityId } from '../../model/edge.js';
import { hostKey, isLoopback } from './ip-range.js';
import { mentionsOf } from './mentions.js';

/** `local`: the node's own API server, or a proxy on the node. `service`: the Service `default/kubernetes`. */
export type ApiPath =
  | { readonly kind: 'local' | 'service' | 'unknown' }
  | { readonly kind: 'node'; readonly node: Node }
  | { readonly kind: 'balancer'; readonly balancer: LoadBalancer }
  | { readonly kind: 'virtual-ip'; readonly virtualIp: VirtualIp };

export interface ApiEndpoint {
  /** `Component kubelet` and the like, or a workload. */
  readonly client: EntityId;
  /** Undefined: on all nodes that have no endpoint of their own. */
  readonly nodes?: readonly string[];
  readonly host: string;
  readonly port?: number;
  readonly path: ApiPath;
  readonly when: Edge['when'];
  readonly basis: Edge['basis'];
  readonly via: string;
  readonly place: Place;
}

/** A node that joins the cluster. */
export const JOINING_NODE: EntityId = 'Component kubeadm-join';
const CLIENTS: Readonly<Record<ApiClient['name'], Pick<ApiEndpoint, 'client' | 'via' | 'when'>>> = {
  kubelet: { client: 'Component kubelet', via: 'server of its kubeconfig', when: 'run' },
  'kube-proxy': { client: 'Component kube-proxy', via: 'server of its kubeconfig', when: 'run' },
  'controller-manager': { client: 'Component kube-controller-manager', via: 'server of its kubeconfig', when: 'run' },
  scheduler: { client: 'Component kube-scheduler', via: 'server of its kubeconfig', when: 'run' },
  kubectl: { client: 'Component kubectl', via: 'server of its kubeconfig', when: 'request' },
  kubeadm: { client: JOINING_NODE, via: 'controlPlaneEndpoint in kubeadm-config', when: 'start' },
  'cluster-info': { client: JOINING_NODE, via: 'server in cluster-info', when: 'start' },
  discovery: { client: JOINING_NODE, via: 'apiServerEndpoint of the join configuration', when: 'start' },
};

/** What an address of the API leads to. */
export function apiPathOf(inventory: Inventory, host: string): ApiPath {
  if (isLoopback(host)) return { kind: 'local' };
  const [holder] = holdersOf(inventory, host);
  if (holder?.id === 'Service default/kubernetes' || /^kubernetes\.default(?:\.svc|$)/.test(host)) return { kind: 'service' };
  const balancer = inventory.loadBalancers.find(({ name }) => holder?.id === `LoadBalancer ${name}`);
  if (balancer) return { kind: 'balancer', balancer };
  const virtualIp = inventory.virtualIps?.find(({ address }) => hostKey(address) === hostKey(host));
  if (virtualIp) return { kind: 'virtual-ip', virtualIp };
  const name = nodeAt(inventory, host) ?? '';
  const node = findNode(inventory, name);
  return node ? { kind: 'node', node: node.name === name ? node : { ...node, name } } : { kind: 'unknown' };
}

/** Workloads that are not listed use the Service `default/kubernetes`. */
export const apiEndpointsOf = memoize((inventory: Inventory): readonly ApiEndpoint[] => {
  const stated = (inventory.apiClients ?? []).map((one) => ({
    ...CLIENTS[one.name],
    ...splitEndpoint(one.endpoint),
    ...(one.nodes && { nodes: one.nodes }),
    basis: 'stated' as const,
    place: placeOf(one, 'endpoint'),
  }));
  const ofWorkloads = mentionsOf(inventory, ({ form }) => form === 'api').map(({ from, host, port, when, via, place }) => ({
    client: from,
    host,
    ...(port && { port }),
    when,
    basis: 'stated' as const,
    via,
    place,
  }));
  return [...stated, ...assumedKubelet(inventory), ...ofWorkloads].map((one) => ({ ...one, path: apiPathOf(inventory, one.host) }));
});

/** No object shows a kubelet's kubeconfig. Installers give it the address that kube-proxy has, unless each node balances itself. */
function assumedKubelet(inventory: Inventory): Omit<ApiEndpoint, 'path'>[] {
  const { apiClients = [], controlPlane } = inventory;
  if (apiClients.some(({ name, nodes }) => name === 'kubelet' && !nodes) || platformOf(inventory)?.balancesOnEachNode) return [];
  const proxy = apiClients.find(({ name, nodes }) => name === 'kube-proxy' && !nodes);
  const source = proxy ?? controlPlane;
  if (source?.endpoint === undefined) return [];
  const via = `assumed to use the endpoint of ${proxy ? 'kube-proxy' : 'the control plane'}`;
  return [{ ...CLIENTS.kubelet, ...splitEndpoint(source.endpoint), basis: 'inferred', via, place: placeOf(source, 'endpoint') }];
}
