import { cniAgentsOf, hostNetworkWorkloads } from '../../../kubernetes/dependencies/extractors/cni.js';
import { type Inventory, workloadPath } from '../../../model/inventory.js';
import type { FeasibleNodes } from '../scheduler/volumes.js';
import type { PodSet } from '../workload/pod-set.js';
import { type Dependency, isOnAddedNode, type PodRequest, type PodStart } from './dependency.js';

const ADDED_NODES = '+';
const nodeOf = ({ pod }: PodStart): string | undefined => (isOnAddedNode(pod) ? ADDED_NODES : pod?.host);

/** Pods cannot start on a node whose CNI agent is itself waiting. An ordinary start of the agent is part of the node's start-up time. */
export interface PodNetwork extends Dependency {
  readonly recordAgent: (request: PodRequest, isWaiting: boolean) => void;
}

export function createPodNetwork(inventory: Inventory, sets: readonly PodSet[]): PodNetwork | undefined {
  const keys = cniAgentsOf(inventory).map(workloadPath);
  const providers = keys.length === 0 ? [] : sets.filter(({ facts }) => keys.includes(facts.key));
  if (providers.length === 0) return undefined;
  const { label, place } = providers[0]!.facts;
  const waitingAgents = new Map<string, PodRequest>();
  const allWaiting = new Map<FeasibleNodes, boolean>();

  /** A pod whose node is unknown waits if it would on every candidate. */
  function lacksAgent(start: PodStart): boolean {
    const offer = start.pod?.among?.offer;
    if (!offer || start.pod?.host !== undefined) return waitingAgents.has(nodeOf(start) ?? '');
    if (waitingAgents.size < offer.total || offer.hosts.size < offer.total) return false;
    if (!allWaiting.has(offer))
      allWaiting.set(
        offer,
        [...offer.hosts].every((host) => waitingAgents.has(host)),
      );
    return allWaiting.get(offer)!;
  }

  return {
    name: `CNI agent ${label}`,
    place,
    providers,
    isAvailable: () => waitingAgents.size === 0,
    blocks: ({ set, start }) => start !== undefined && lacksAgent(start) && !hostNetworkWorkloads(inventory).has(set.facts.key),
    recordAgent(request, isWaiting) {
      const host = request.start && nodeOf(request.start);
      allWaiting.clear();
      if (host === undefined) return;
      if (isWaiting) waitingAgents.set(host, request);
      else if (waitingAgents.get(host) === request) waitingAgents.delete(host);
    },
  };
}
