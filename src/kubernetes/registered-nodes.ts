/** The nodes at which the load balancers of a cloud deliver the requests for a Service. */
import { type Inventory, isControlPlane, namesOfNode, type Node, type Service } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import type { Place } from '../model/place.js';
import { registered } from '../model/registry.js';
import type { TargetGroup } from './addons/addon.js';
import { installationsOf } from './addons/installations.js';
import { announcementOf, fixedAnnouncementOf } from './address-leases.js';
import { isExclusion, nodeTargetGroups, OWN_EXCLUSION } from './cloud-balancers.js';
import { backendsOf } from './dependencies/selected-pods.js';
import { exposuresOf } from './exposed-addresses.js';
import { EXCLUDE_LABEL } from './external-load-balancers.js';
import { selectsNode } from './node-selector.js';

export interface RegisteredNodes {
  readonly service: Service;
  /** The nodes that pass the health check whether or not they are drained. */
  readonly nodes: ReadonlySet<string>;
  readonly place: Place;
}

/** A distribution without a cloud gives its nodes a providerID with its own name, such as `k3s://worker-1`. */
function isInCloud({ providerID }: Node): boolean {
  const scheme = providerID?.split(':')[0];
  return scheme !== undefined && scheme !== 'kind' && !registered('platforms').some(({ name }) => name === scheme);
}

/** The script of `waves` takes its own label off again. */
const staysExcluded = ({ labels }: Node): boolean => isExclusion(labels?.[EXCLUDE_LABEL]) && labels![EXCLUDE_LABEL] !== OWN_EXCLUSION;

const cloudNodes = memoize(({ nodes }: Inventory): readonly Node[] =>
  nodes.filter((node) => isInCloud(node) && !isControlPlane(node) && !staysExcluded(node) && node.ready !== false),
);

const namesOf = memoize((nodes: readonly Node[]): ReadonlySet<string> => new Set(nodes.flatMap(namesOfNode)));

/** Whether the nodes hold the address of a LoadBalancer Service themselves. Those outages are simulated with the address. */
function isAnnounced(inventory: Inventory, service: Service): boolean {
  if (service.type !== 'LoadBalancer') return false;
  if (installationsOf(inventory).some(({ announcesServices }) => announcesServices)) return true;
  if (announcementOf(inventory, service) ?? fixedAnnouncementOf(inventory, service)) return true;
  return exposuresOf(inventory).some((one) => one.service === service && one.addresses.some(({ holders }) => holders.length > 0));
}

/** With the policy Local, a node passes the health check only with a pod, and a drain leaves only those of DaemonSets. */
function nodesOf(inventory: Inventory, { service, nodeSelector }: TargetGroup): ReadonlySet<string> {
  const all = cloudNodes(inventory);
  const names = namesOf(nodeSelector === undefined ? all : all.filter((node) => selectsNode(nodeSelector, node)));
  if (service.externalTrafficPolicy !== 'Local') return names;
  const pods = backendsOf(inventory, service).flatMap(({ workload }) => (workload.kind === 'DaemonSet' ? (workload.pods ?? []) : []));
  return new Set(pods.flatMap(({ node = '', ready }) => (ready !== false && names.has(node) ? node : [])));
}

export const registeredNodesOf = memoize((inventory: Inventory): readonly RegisteredNodes[] => {
  const groups = nodeTargetGroups(inventory);
  if (groups.length === 0 || cloudNodes(inventory).length === 0) return [];
  return groups
    .filter(({ service }) => !isAnnounced(inventory, service))
    .map((group) => ({ service: group.service, nodes: nodesOf(inventory, group), place: group.place }))
    .filter(({ nodes }) => nodes.size > 0);
});
