/** The steps with which the nodes of a wave leave their load balancers before the drain, and join them once they serve. */
import { apiBalancersOf, type Departure, departureFrom } from '../../departures.js';
import { entrancesOf, entranceWorkloads, type NodeBalancer, replacedAtHostPort } from '../../entrances.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import type { WaveStep } from '../../../model/maintenance.js';
import { memoize } from '../../../model/memoize.js';
import { kubectlIn, shellWord } from '../../../model/shell-words.js';
import type { Site } from '../../../model/site.js';
import type { NodeMaintenance, Precautions } from '../../../model/work.js';
import { actionSteps, wholeSite } from './action-steps.js';
import { rolloutStatus } from './preparation.js';

const memberSteps = (site: Site, balancers: readonly NodeBalancer[], node: string, operation: 'disable' | 'enable'): WaveStep[] =>
  balancers.flatMap(({ balancer, nodes }) =>
    nodes.includes(node) ? actionSteps(site, node, { action: 'lb-member', operation, loadBalancer: balancer.name, member: node }) : [],
  );

/** The API's load balancers whose members the script can change without asking the operator. */
const scriptedApiBalancers = memoize((inventory: Inventory): readonly NodeBalancer[] =>
  apiBalancersOf(inventory).filter((one) =>
    one.nodes.every((node) => memberSteps(wholeSite(inventory), [one], node, 'disable').every(({ verb }) => verb !== 'ask')),
  ),
);

/** What `--prepare` does about the load balancers of `nodes`. The user's commands replace all of the script's own. */
export const balancerPrecautions = (
  inventory: Inventory,
  { balancerCommands }: NodeMaintenance,
  nodes: readonly string[],
): Precautions => ({
  leavesBalancers: departureFrom(entrancesOf(inventory), nodes).balancers.length > 0,
  leavesApiBalancers: !balancerCommands && departureFrom(scriptedApiBalancers(inventory), nodes).balancers.length > 0,
});

/** Undefined if the nodes stay in their load balancers. The user's commands run for every node, since the input may lack a balancer. */
export function departureFor(
  inventory: Inventory,
  { leavesBalancers, leavesApiBalancers, balancerCommands }: NodeMaintenance,
  nodes: readonly string[],
): Departure | undefined {
  const candidates = [
    ...(leavesBalancers || balancerCommands ? entrancesOf(inventory) : []),
    ...(leavesApiBalancers && !balancerCommands ? scriptedApiBalancers(inventory) : []),
  ];
  const departure = departureFrom(candidates, nodes);
  return departure.balancers.length > 0 || (balancerCommands && nodes.length > 0) ? departure : undefined;
}

export const namesOfLeftBalancers = (inventory: Inventory, work: NodeMaintenance, nodes: readonly string[]): string[] =>
  (departureFor(inventory, work, nodes)?.balancers ?? []).map(({ balancer }) => balancer.name);

const sleep = (milliseconds: number): WaveStep[] =>
  milliseconds > 0 ? [{ verb: 'run', detail: `sleep ${Math.ceil(milliseconds / 1000)}` }] : [];

export function leaveSteps(inventory: Inventory, site: Site, work: NodeMaintenance, nodes: readonly string[]): WaveStep[] {
  const departure = departureFor(inventory, work, nodes);
  if (!departure) return [];
  const leave = (node: string): WaveStep[] =>
    work.balancerCommands ? [{ verb: 'leave', node }] : memberSteps(site, departure.balancers, node, 'disable');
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

/** An evicted pod with a host port may be Pending until its node is uncordoned. That node joins only once the pod is Ready. */
export function joinAndUncordonSteps(inventory: Inventory, site: Site, work: NodeMaintenance, nodes: readonly string[]): WaveStep[] {
  const uncordon = nodes.map((node): WaveStep => ({ verb: 'uncordon', node }));
  const departure = departureFor(inventory, work, nodes);
  if (!departure) return uncordon;
  const join = (node: string): WaveStep[] => [
    ...waitsForDaemonSets(inventory, entranceWorkloads(inventory), node),
    ...(work.balancerCommands ? [{ verb: 'join', node } as const] : memberSteps(site, departure.balancers, node, 'enable')),
  ];
  const joins = [...nodes.flatMap(join), ...sleep(departure.afterJoining)];
  const replaced = new Set(entrancesOf(inventory).flatMap((one) => (departure.balancers.includes(one) ? replacedAtHostPort(one) : [])));
  // The workload may have lacked a replica before, so the gate decides about its health.
  const waits = [...replaced].map((workload): WaveStep => ({ verb: 'run', detail: `${rolloutStatus(workload)} || true` }));
  return waits.length > 0 ? [...uncordon, ...waits, ...joins] : [...joins, ...uncordon];
}
