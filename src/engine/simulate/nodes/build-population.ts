import { endpointNode } from '../../../kubernetes/api-endpoint.js';
import { isCordoned } from '../../../kubernetes/scheduler/filters/node-unschedulable.js';
import {
  apiBalancer,
  countOf,
  etcdHost,
  findNode,
  individualNodes,
  type Inventory,
  isControlPlane,
  type Node,
  MOST_POD_HOSTS,
} from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { namesOfPart, partNamed } from '../../../model/node-set.js';
import { type Located, placeOf } from '../../../model/place.js';
import { actionsOf, type Plan, workloadEditsOf } from '../../../model/plan.js';
import { ownEndpointsOf, plannedEndpointsOf } from '../balancer/own-endpoints.js';
import { kubeProxyTraits } from '../connections/clients/kube-proxy.js';
import { kubeletTraits } from '../connections/clients/kubelet.js';
import { watcherTraits } from '../connections/clients/watcher.js';
import { constrainedWorkloads } from '../scheduler/constrained-workloads.js';
import { affectedServices } from '../service/affected-services.js';
import { affectedPodNodes, nodeTargetsOf } from '../workload/affected-nodes.js';
import { affectedWorkloads } from '../workload/affected-workloads.js';
import { dnsFacts, type WorkloadFacts } from '../workload/facts.js';
import { freedNodes } from '../workload/freed-nodes.js';
import { equivalenceClassesOf, equivalenceKey, withoutNamedNodes } from './equivalence-classes.js';
import { type Census, type Host, type NodeClass, type Population, ONE_SERVER, ONLY_SERVER, UNKNOWN_BALANCER } from './population.js';
import { sliceOf } from './slice.js';
import { serversNamedBy } from '../../../kubernetes/dependencies/servers.js';

/** Splits the inventory into hosts and classes. The cost is linear in the inventory's entries and independent of their `count`. */
const census = memoize((inventory: Inventory) => countNodes(inventory, false));
/** The same for a plan that adds API servers, where a single initial server is not "the only" one. */
const censusWithJoins = memoize((inventory: Inventory) => countNodes(inventory, true));

const applianceOf = (name: string, at: Located['at']): Host => ({
  name,
  node: { name, at },
  controlPlane: false,
  hasOwnClass: true,
  nodeClass: '',
  appliance: true,
});

function countNodes(inventory: Inventory, grows: boolean): Census {
  const hosts = new Map<string, Host>();
  const addHost = (name: string | undefined) => {
    const node = name === undefined ? undefined : findNode(inventory, name);
    if (!node || hosts.has(name!)) return;
    hosts.set(name!, {
      name: name!,
      node,
      controlPlane: isControlPlane(node) || memberNames.has(name!),
      hasOwnClass: true,
      nodeClass: `host ${name}`,
    });
  };
  const memberNames = new Set(apiMembers(inventory));
  const kinds = equivalenceClassesOf(inventory.nodes);
  for (const node of kinds.controlPlane) {
    if (node.count === undefined) addHost(node.name);
    else for (let i = 1; i <= node.count; i++) addHost(`${node.name}-${i}`);
  }
  for (const name of memberNames) addHost(name);
  for (const { nodes = [] } of ownEndpointsOf(inventory)) for (const name of nodes) addHost(name);
  for (const pod of dnsFacts(inventory)?.pods ?? []) addHost(pod.node);
  const addMachine = (name: string, at: Located['at']) => {
    if (!hosts.has(name)) hosts.set(name, applianceOf(name, at));
  };
  for (const member of inventory.etcd?.members ?? []) {
    addHost(member.node);
    const machine = etcdHost(inventory.etcd!, member);
    if (machine !== undefined && !findNode(inventory, machine)) addMachine(machine, member.at);
  }
  for (const balancer of inventory.loadBalancers.filter(({ fronts }) => fronts === 'kube-apiserver'))
    for (const name of balancer.hosts ?? []) {
      addHost(name);
      addMachine(name, balancer.at);
    }

  for (const { hosts: own = [], at } of inventory.loadBalancers)
    for (const name of own) if (!findNode(inventory, name)) addMachine(name, at);
  const alone = !grows && [...hosts.values()].filter((host) => host.controlPlane).length === 1;
  const unnamed = alone ? ONLY_SERVER : endpointNode(inventory) ? ONE_SERVER : UNKNOWN_BALANCER;
  const othersOn = watchersOf(inventory, hosts);
  const hostsOf = new Map<Node, Host[]>();
  const classes: NodeClass[] = [];
  const traits = new Map<string, Omit<NodeClass, 'id' | 'count' | 'others'>>();
  /** Shared by equivalent nodes, so that their causes point at the same place in the inventory. */
  const traitsOf = (node: Node) =>
    traits.getOrInsertComputed(equivalenceKey(node), () => ({
      kubelet: kubeletTraits(node, inventory),
      kubeProxy: kubeProxyTraits(node, inventory),
      balancer: apiBalancer(inventory, node)?.name ?? unnamed,
      ...(node.kubeletBackend !== undefined && { kubeletBackend: node.kubeletBackend }),
      ...(node.kubeProxyBackend !== undefined && { kubeProxyBackend: node.kubeProxyBackend }),
      example: node,
    }));
  for (const host of hosts.values()) {
    if (host.appliance) continue;
    hostsOf.set(host.node, [...(hostsOf.get(host.node) ?? []), host]);
    const id = host.nodeClass;
    classes.push({ id, count: 1, host: host.name, others: othersOn(id, 1), ...traitsOf(host.node) });
  }
  const named = (node: Node) => hostsOf.get(node)?.length ?? 0;
  const mixed = new Set([...hostsOf.keys()].map(kinds.keyOf));
  const left = [...kinds.all].flatMap(([id, kind]) => {
    const rest = mixed.has(id) ? withoutNamedNodes(kind, named) : kind;
    return rest.nodes.length > 0 ? [{ id, ...rest }] : [];
  });
  const classed = new Map<string, { readonly nodeClass: NodeClass; readonly nodes: readonly Node[] }>();
  for (const { id, nodes, count } of left.sort((a, b) => a.positions[0]! - b.positions[0]!)) {
    const nodeClass: NodeClass = { id, count, others: othersOn(id, count), ...traitsOf(nodes[0]!) };
    classes.push(nodeClass);
    classed.set(id, { nodeClass, nodes });
  }
  const classOf: Census['classOf'] = {
    get: (node) => (countOf(node) > named(node) ? classed.get(kinds.keyOf(node) ?? '')?.nodeClass : undefined),
    *[Symbol.iterator]() {
      for (const { nodeClass, nodes } of classed.values()) for (const node of nodes) yield [node, nodeClass];
    },
  };
  return { inventory, hosts, classes, classOf, hostsOf, total: kinds.total, kinds };
}

/**
 * Returns a lookup of the inventory's other API clients by class and node count. Clients of unknown client-go version are left out, because
 * their behaviour cannot be predicted.
 */
function watchersOf(inventory: Inventory, hosts: ReadonlyMap<string, Host>): (id: string, count: number) => NodeClass['others'] {
  const placed = inventory.clients.flatMap((described) => {
    const client = watcherTraits(described);
    return client.healthCheck === undefined ? [] : [{ client, counts: described.nodes && countsOf(described.nodes) }];
  });
  function countsOf(names: readonly string[]): ReadonlyMap<string, number> {
    const counts = new Map<string, number>();
    for (const name of names) {
      const node = findNode(inventory, name);
      if (!node) continue;
      const id = hosts.has(name) ? `host ${name}` : equivalenceKey(node);
      counts.set(id, (counts.get(id) ?? 0) + (node.name === name && !hosts.has(name) ? countOf(node) : 1));
    }
    return counts;
  }
  return (id, count) =>
    placed.flatMap(({ client, counts }) => {
      const runs = counts ? (counts.get(id) ?? 0) : count;
      return runs > 0 ? [{ client, count: runs }] : [];
    });
}

/** The classes and hosts for a plan. Affected nodes with pods become hosts, but stay in their class, so only their pods add work. */
export const buildPopulation = (inventory: Inventory, plan: Plan): Population => populations(inventory)(plan);

const populations = memoize((inventory: Inventory) => memoize((plan: Plan) => sliceOf(wholePopulation(inventory, plan), plan)));

/** The population with the workloads of every host, whether or not the plan reaches them. */
export function wholePopulation(inventory: Inventory, plan: Plan): Population {
  const joining = actionsOf(plan.steps).flatMap((step) =>
    (step.servers ?? []).map((name): Node => ({ name, roles: ['control-plane'], at: placeOf(step, 'nodes') })),
  );
  const base = joining.length > 0 ? censusWithJoins(inventory) : census(inventory);
  const hosts = new Map(base.hosts);
  const hostsOf = new Map([...base.hostsOf].map(([node, own]) => [node, [...own]]));
  let overflowHosts = 0;
  const addHost = (name: string, node: Node): boolean => {
    if (hosts.has(name)) return true;
    if (hosts.size - base.hosts.size >= MOST_POD_HOSTS) return false;
    const host: Host = { name, node, controlPlane: false, hasOwnClass: false, nodeClass: base.classOf.get(node)!.id };
    hosts.set(name, host);
    if (hostsOf.has(node)) hostsOf.get(node)!.push(host);
    else hostsOf.set(node, [host]);
    return true;
  };
  for (const node of joining)
    if (!hosts.has(node.name))
      hosts.set(node.name, { name: node.name, node, controlPlane: true, hasOwnClass: true, nodeClass: '', joins: true });
  for (const name of serversNamedBy(inventory, plan.steps))
    hosts.set(name, { ...(hosts.get(name) ?? applianceOf(name, inventory.at)), isServer: true });
  const affected = affectedPodNodes(inventory, plan);
  for (const [name, node] of affected.size > MOST_POD_HOSTS ? affectedPodNodes(inventory, plan, true) : affected)
    if (!addHost(name, node)) overflowHosts++;
  // Cordoned nodes are simulated individually, so that their resources do not count as free until the plan uncordons them.
  if (affected.size > 0)
    for (const node of inventory.nodes.filter(isCordoned))
      for (const name of node.count === undefined ? [node.name] : namesOfPart(partNamed(inventory, node.name)))
        if ((hostsOf.get(node)?.length ?? 0) >= MOST_CORDONED_MEMBERS || !addHost(name, node)) break;
  const workloads = sharedList(inventory)(affectedWorkloads(inventory, plan, hosts));
  const editsTemplates = workloadEditsOf(plan.steps).some(({ hasNewTemplate }) => hasNewTemplate);
  if (base.total <= MOST_POD_HOSTS && (editsTemplates || workloads.some((facts) => constrainedWorkloads(inventory).has(facts))))
    for (const { name, node } of individualNodes(inventory.nodes)) addHost(name, node);
  for (const { name, node } of freedNodes(inventory, plan)) addHost(name, node);
  if (workloads.length > 0) for (const node of emptyDrainedNodes(inventory, plan, hosts)) addHost(node.name, node);
  for (const [node, own] of hostsOf)
    if (own.length > 1)
      hostsOf.set(
        node,
        own.toSorted((a, b) => numberOf(a) - numberOf(b)),
      );
  const endpoints = plannedEndpointsOf(inventory, plan);
  return {
    ...base,
    hosts,
    hostsOf,
    overflowHosts,
    endpoints,
    workloads,
    services: affectedServices(inventory, workloads),
    steps: plan.steps,
  };
}

/** The nodes without pods that a plan drains after others, if they are few. Evicted pods may have moved there, which a class only estimates. */
function emptyDrainedNodes(inventory: Inventory, plan: Plan, hosts: ReadonlyMap<string, Host>): Node[] {
  const names = new Set(nodeTargetsOf(plan.steps, ({ action }) => action === 'drain').flatMap((target) => target.names));
  const empty = [...names]
    .flatMap((name) => (hosts.has(name) ? [] : (findNode(inventory, name) ?? [])))
    .filter(({ count }) => count === undefined);
  return empty.length < names.size && empty.length <= MOST_EMPTY_HOSTS ? empty : [];
}

/** Variants of a plan usually affect the same workloads. With the same list, they share what is derived from it. */
const sharedList = memoize((_inventory: Inventory) => {
  let last: readonly WorkloadFacts[] = [];
  return (workloads: readonly WorkloadFacts[]): readonly WorkloadFacts[] =>
    workloads.length === last.length && workloads.every((facts, index) => facts === last[index]) ? last : (last = workloads);
});
/** Beyond this many, nodes without pods stay in their classes. */
const MOST_EMPTY_HOSTS = 300;
/** Members of one cordoned group that are simulated individually. */
const MOST_CORDONED_MEMBERS = 300;

/** The number of a group member, or 0 for a node with its own entry. */
const numberOf = ({ name, node }: Host): number => (node.count === undefined ? 0 : Number(/\d+$/.exec(name)?.[0] ?? 0));

function apiMembers(inventory: Inventory): string[] {
  const fronting = inventory.loadBalancers.filter((balancer) => balancer.fronts === 'kube-apiserver');
  return fronting.flatMap((balancer) => (balancer.members ?? []).flatMap((member) => (member.node === undefined ? [] : [member.node])));
}
