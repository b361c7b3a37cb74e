import type { InferredFact, Inventory } from '../../../model/inventory.js';
import { list } from '../../../model/list.js';
import { placeOf } from '../../../model/place.js';
import { directVirtualIpsOf } from './direct-virtual-ips.js';
import { endpointCause, isSeparate, ownEndpointsOf } from './own-endpoints.js';
import { API_SERVICE, apiServiceOf } from '../../../kubernetes/api-service.js';

/** The virtual IPs that are taken to have no proxy, and the kubelets and kube-proxies that bypass the common endpoint. */
export function describeOwnEndpoints(inventory: Inventory): InferredFact[] {
  const virtualIps = directVirtualIpsOf(inventory).map(({ address, instances }) => ({
    text: `${address} has no proxy behind it: it leads to the API server of its holder, ${list(
      instances.map(({ node }) => node!),
      'or',
    )}`,
    places: instances.map((instance) => placeOf(instance)),
  }));
  const components = ownEndpointsOf(inventory).filter((own) => isSeparate(own) && (own.role === 'kubelet' || own.role === 'kube-proxy'));
  return [
    ...virtualIps,
    ...unresolvedEndpoints(inventory),
    ...components.map((own) => ({ text: endpointCause(own, 0, '').event, places: [own.place] })),
  ];
}

function unresolvedEndpoints(inventory: Inventory): InferredFact[] {
  const service = apiServiceOf(inventory);
  if (!service?.unresolved.length) return [];
  const text = `${API_SERVICE} leads to every API server, although no known node or load balancer has ${list(service.unresolved, 'or')}`;
  return [{ text, places: [service.place] }];
}
