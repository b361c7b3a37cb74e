/** The steps with which the nodes of a wave leave their load balancers before the drain, and join them once they serve. */
import { type Departure, departureOf, entranceWorkloads } from '../../kubernetes/entrances.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import type { WaveStep } from '../../model/maintenance.js';
import { kubectlIn, shellWord } from '../../model/shell-words.js';
import type { Site } from '../../model/site.js';
import type { NodeMaintenance } from '../../model/work.js';
import { actionSteps } from './action-steps.js';

/** Undefined if the nodes stay in their load balancers. The user's commands run for every node, since the input may lack a balancer. */
export function departureFor(
  inventory: Inventory,
  { leavesBalancers, balancerCommands }: NodeMaintenance,
  nodes: readonly string[],
): Departure | undefined {
  const departure = nodes.length > 0 && (leavesBalancers || balancerCommands) ? departureOf(inventory, nodes) : undefined;
  return balancerCommands || departure?.entrances.length ? departure : undefined;
}

const memberSteps = (site: Site, { entrances }: Departure, node: string, operation: 'disable' | 'enable'): WaveStep[] =>
  entrances.flatMap(({ balancer, nodes }) =>
    nodes.includes(node) ? actionSteps(site, node, { action: 'lb-member', operation, loadBalancer: balancer.name, member: node }) : [],
  );

const sleep = (milliseconds: number): WaveStep[] =>
  milliseconds > 0 ? [{ verb: 'run', detail: `sleep ${Math.ceil(milliseconds / 1000)}` }] : [];

export function leaveSteps(inventory: Inventory, site: Site, work: NodeMaintenance, nodes: readonly string[]): WaveStep[] {
  const departure = departureFor(inventory, work, nodes);
  if (!departure) return [];
  const leave = (node: string): WaveStep[] =>
    work.balancerCommands ? [{ verb: 'leave', node }] : memberSteps(site, departure, node, 'disable');
  return [...nodes.flatMap(leave), ...sleep(departure.afterLeaving)];
}

/** A drain leaves the pods of DaemonSets, which forward or answer the requests of a node. */
function waitsForDaemonSets({ workloads }: Inventory, needed: readonly Workload[], node: string): WaveStep[] {
  return workloads.flatMap((workload): WaveStep[] => {
    const { kind, name, namespace = 'default', labels = {}, pods = [] } = workload;
    const selector = Object.entries(labels).map(([key, value]) => `${key}=${value}`);
    if (kind !== 'DaemonSet' || selector.length === 0 || (name !== 'kube-proxy' && !needed.includes(workload))) return [];
    if (!pods.some((pod) => pod.node === node)) return [];
    const own = `-l ${shellWord(selector.join())} --field-selector ${shellWord(`spec.nodeName=${node},status.phase!=Failed,status.phase!=Succeeded`)}`;
    return [{ verb: 'retry', node, detail: `${kubectlIn(namespace)} wait pods ${own} --for=condition=Ready --timeout=30s` }];
  });
}

export function joinSteps(inventory: Inventory, site: Site, work: NodeMaintenance, nodes: readonly string[]): WaveStep[] {
  const departure = departureFor(inventory, work, nodes);
  if (!departure) return [];
  const join = (node: string): WaveStep[] => [
    ...waitsForDaemonSets(inventory, entranceWorkloads(inventory), node),
    ...(work.balancerCommands ? [{ verb: 'join', node } as const] : memberSteps(site, departure, node, 'enable')),
  ];
  return [...nodes.flatMap(join), ...sleep(departure.afterJoining)];
}
