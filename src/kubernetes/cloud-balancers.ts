/**
 * The load balancers of a cloud. They keep a cordoned node, and drop one with `EXCLUDE_LABEL`: `stableNodeSetPredicates` in
 * kubernetes/cloud-provider `controllers/service/controller.go`.
 */
import { findNode, type Inventory, isControlPlane, type Node, type Service } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { placeOf } from '../model/place.js';
import type { TargetGroup } from './addons/addon.js';
import { fromAddons } from './addons/installations.js';
import { backendsOf } from './dependencies/selected-pods.js';
import { entrancesOf } from './entrances.js';
import { EXCLUDE_LABEL } from './external-load-balancers.js';
import { selectsNode } from './node-selector.js';

/** The value of the label by which the script knows its own exclusion. */
export const OWN_EXCLUSION = 'premortem';

/** No object shows when the provider has applied a change. Users have seen minutes (kubernetes-sigs/aws-load-balancer-controller#1834). */
export const CLOUD_DELAY = 180_000;

/** The target groups that consist of nodes, and whose load balancer the input does not describe. */
export const nodeTargetGroups = memoize((inventory: Inventory): readonly TargetGroup[] => {
  const ofAddons = fromAddons(({ targetGroups }) => targetGroups?.(inventory));
  const known = new Set(ofAddons.map(({ service }) => service));
  const ofServices = inventory.services
    .filter((service) => service.type === 'LoadBalancer' && !known.has(service))
    .map((service): TargetGroup => ({ service, targets: 'nodes', place: placeOf(service, 'type') }));
  const described = new Set(entrancesOf(inventory).map(({ service }) => service));
  return [...ofServices, ...ofAddons].filter(({ service, targets }) => targets === 'nodes' && !described.has(service));
});

export const nodeBalancedServices = (inventory: Inventory): Service[] => [
  ...new Set(nodeTargetGroups(inventory).map(({ service }) => service)),
];

/** The service controller keeps a node whose label is a false boolean (`nodeIncludedPredicate`). Some other controllers do not. */
export const isExclusion = (value: string | undefined): boolean => value !== undefined && !/^(?:0|f|F|false|False|FALSE)$/.test(value);

const isTarget = (node: Node): boolean =>
  !isControlPlane(node) && node.providerID !== undefined && (node.labels?.[EXCLUDE_LABEL] ?? OWN_EXCLUSION) === OWN_EXCLUSION;

/** With the policy Local, only the nodes with a pod serve, so an exclusion before the drain may leave no target. */
const hasOtherTargets = memoize((inventory: Inventory): boolean => {
  const groups = nodeTargetGroups(inventory);
  const targets = inventory.nodes.filter(isTarget);
  const hasSeveralNodes = ({ nodeSelector }: TargetGroup): boolean =>
    (nodeSelector === undefined ? targets : targets.filter((node) => selectsNode(nodeSelector, node))).length > 1;
  const keepsTarget = (service: Service): boolean =>
    service.externalTrafficPolicy !== 'Local' ||
    backendsOf(inventory, service).some(({ workload: { kind, pods = [] } }) => kind === 'DaemonSet' && pods.length > 1);
  return groups.length > 0 && groups.every((group) => keepsTarget(group.service) && hasSeveralNodes(group));
});

/** Those of the nodes that can leave the load balancers by the label. A node that somebody else has excluded stays excluded. */
export const cloudTargets = (inventory: Inventory, nodes: readonly string[]): string[] =>
  hasOtherTargets(inventory) ? nodes.filter((name) => isTarget(findNode(inventory, name)!)) : [];
