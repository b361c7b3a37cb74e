import type { Inventory, LoadBalancer, Node } from '../../../model/inventory.js';
import type { Step } from '../../../model/plan.js';
import type { EquivalenceClasses } from './equivalence-classes.js';
import { memoize } from '../../../model/memoize.js';
import { usesLocalApiserver } from '../control-plane/local-apiserver.js';
import type { OwnEndpoint } from '../balancer/own-endpoints.js';
import type { ClientTraits, Component } from '../connections/clients/traits.js';
import type { ServiceFacts } from '../service/service-facts.js';
import type { WorkloadFacts } from '../workload/facts.js';

/** An individually simulated machine: a load balancer member, a control-plane or etcd host, or a node with pods that the plan affects. */
export interface Host {
  readonly name: string;
  readonly node: Node;
  readonly controlPlane: boolean;
  /** It forms a node class of its own, because it serves the API or runs a DNS pod. Other hosts share their class's API connections. */
  readonly hasOwnClass: boolean;
  /** The class that its kubelet and kube-proxy are counted in. */
  readonly nodeClass: string;
  /** A machine that is not a node of the cluster, such as a load balancer or an etcd host. */
  readonly appliance?: true;
  /** Such a machine that the plan names, and whose address something in the cluster relies on. */
  readonly isServer?: true;
  /** The plan adds it to the control plane. It does not exist before that, and its own API clients are not simulated. */
  readonly joins?: true;
}

/** Equivalent nodes, simulated once and counted. `host` is set if the class is a single host. */
export interface NodeClass {
  readonly id: string;
  readonly count: number;
  readonly host?: string;
  readonly kubelet: ClientTraits;
  readonly kubeProxy: ClientTraits;
  /** The inventory's other API clients, each with the number of these nodes that it runs on. */
  readonly others: readonly { readonly client: ClientTraits; readonly count: number }[];
  /** The load balancer that its clients connect through, or a placeholder (`isDirectApiPath`). */
  readonly balancer: string;
  readonly kubeletBackend?: string;
  readonly kubeProxyBackend?: string;
  /** A representative node, for its labels and taints. */
  readonly example: Node;
}

/** The node classes and individually simulated hosts of an inventory. */
export interface Census {
  readonly inventory: Inventory;
  readonly hosts: ReadonlyMap<string, Host>;
  readonly classes: readonly NodeClass[];
  /** The class of an inventory entry's nodes, except those that form their own. */
  readonly classOf: { readonly get: (node: Node) => NodeClass | undefined } & Iterable<readonly [Node, NodeClass]>;
  /** The hosts of an inventory entry, sorted by number. */
  readonly hostsOf: ReadonlyMap<Node, readonly Host[]>;
  readonly total: number;
  /** The equivalence classes of all nodes, including hosts. */
  readonly kinds: EquivalenceClasses;
}

export interface Population extends Census {
  /** The number of affected nodes with pods that exceed `MOST_POD_HOSTS` and are not simulated individually. */
  readonly overflowHosts: number;
  /** The workloads that the plan can affect, and their Services. */
  readonly workloads: readonly WorkloadFacts[];
  readonly services: readonly ServiceFacts[];
  readonly steps: readonly Step[];
  /** The clients that have an API endpoint of their own at some point of the plan. */
  readonly endpoints: readonly OwnEndpoint[];
}

/** Placeholders for the load balancer if the inventory names none. They appear in messages. */
export const UNKNOWN_BALANCER = 'an unknown balancer';
export const ONLY_SERVER = 'the only API server';
/** All nodes use the address of one of several API servers. */
export const ONE_SERVER = 'the endpoint';
export const isDirectApiPath = (path: string): boolean => path === UNKNOWN_BALANCER || path === ONLY_SERVER || path === ONE_SERVER;
/** Whether the inventory does not say how nodes reach its several API servers. */
export const isUnknownApiPath = (path: string): boolean => path === UNKNOWN_BALANCER;

/** The API clients with long-lived connections on the nodes of a class, and the number of each. */
export const clientsOn = memoize((nodeClass: NodeClass): NodeClass['others'] => [
  { client: nodeClass.kubeProxy, count: nodeClass.count },
  { client: nodeClass.kubelet, count: nodeClass.count },
  ...nodeClass.others,
]);

/** Whether this is a control-plane host whose kubelet is known to use only its local API server. */
export const hasLocalApiEndpoint = ({ hosts, inventory }: Census, { host, example }: NodeClass): boolean =>
  host !== undefined && hosts.get(host)?.controlPlane === true && usesLocalApiserver(inventory, example) === true;

/** The component must run on the nodes of the class. */
export const clientOn = (nodeClass: NodeClass, component: Component): ClientTraits =>
  component === 'kube-proxy'
    ? nodeClass.kubeProxy
    : component === 'kubelet'
      ? nodeClass.kubelet
      : nodeClass.others.find(({ client }) => client.component === component)!.client;

/** Undefined for a placeholder name. */
export const balancerNamed = (inventory: Inventory, name: string): LoadBalancer | undefined =>
  inventory.loadBalancers.find((balancer) => balancer.name === name);
