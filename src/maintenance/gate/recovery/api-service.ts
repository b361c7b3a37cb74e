/** Compares the endpoints of the Service default/kubernetes with the addresses of the control-plane nodes. */
import { API_SERVICE } from '../../../kubernetes/api-service.js';
import { hostKey } from '../../../kubernetes/dependencies/ip-range.js';
import { isControlPlane } from '../../../model/inventory.js';
import { stringOf, valuesAt } from '../../../model/values.js';
import type { NodeState } from '../node-state.js';
import type { ClusterState } from '../state.js';
import { type Comparison, type Difference, differenceOf } from './difference.js';
import { endpointsByService } from './endpoints.js';

interface ApiEndpoints {
  /** The control-plane node of each ready endpoint, if one has its address. */
  readonly holders: ReadonlyMap<string, NodeState | undefined>;
  /** The Ready control-plane nodes that have no endpoint. */
  readonly omitted: readonly NodeState[];
}

function apiEndpointsIn(state: ClusterState): ApiEndpoints {
  const servers = [...state.nodes.values()].filter(({ name, labels, place }) => isControlPlane({ name, labels, at: place }));
  const holderOf = (address: string): NodeState | undefined =>
    servers.find(({ status }) => valuesAt(status, 'addresses.address').some((own) => hostKey(stringOf(own)) === hostKey(address)));
  const ready = [...(endpointsByService(state).get(API_SERVICE) ?? [])].filter(([, isReady]) => isReady);
  const holders = new Map(ready.map(([address]) => [address, holderOf(address)]));
  const listed = new Set(holders.values());
  return { holders, omitted: servers.filter((node) => node.isReady && !node.isLeaving && !listed.has(node)) };
}

/** Applies only if the endpoints were addresses of nodes. Those of a provider, a load balancer or another network are only counted. */
export function apiServiceDifferences({ before, now }: Comparison): Difference[] {
  const service = now.find({ kind: 'Service', id: API_SERVICE });
  const [earlier, current] = [apiEndpointsIn(before), apiEndpointsIn(now)];
  if (!service || current.holders.size === 0 || ![...earlier.holders.values()].some(Boolean)) return [];
  const fault = (aspect: string, predicate: string, isOld: boolean): Difference => ({
    ...differenceOf('endpoints', service, aspect, predicate, isOld ? 'there-before' : 'blocks'),
    isShared: true,
  });
  const strays = [...current.holders].flatMap(([address, holder]) => {
    const former = earlier.holders.get(address);
    const whose = former ? `the former address of ${former.name}` : 'which no control-plane node has';
    return holder ? [] : fault(address, `leads to ${address}, ${whose}`, earlier.holders.has(address) && !former);
  });
  // `endpointDifferences` reports a lower number of endpoints.
  const omitted = current.holders.size < earlier.holders.size ? [] : current.omitted;
  const wasOmitted = new Set(earlier.omitted.map(({ name }) => name));
  return [...strays, ...omitted.map(({ name }) => fault(name, `has no endpoint for the API server on ${name}`, wasOmitted.has(name)))];
}
