import { findResource } from '../../../kubernetes/addons/members.js';
import { EXCLUDE_LABEL, LOAD_BALANCER_SERVICES, targetsPods } from '../../../kubernetes/external-load-balancers.js';
import { findNode, type Service } from '../../../model/inventory.js';
import { qualifiedName } from '../../../model/resource.js';
import type { Cause } from '../../../model/timeline.js';
import type { World } from '../engine/world.js';
import { operatorsOf } from './operators.js';

export interface NodeExclusion {
  readonly excludes: (node: string) => boolean;
  /** The load balancer sends to pod addresses, whatever the state of their nodes. */
  readonly bypassesNodes: boolean;
  readonly causes: () => readonly Cause[];
}

/** The nodes that the controller of a LoadBalancer Service sends no traffic to. */
export function nodeExclusionOf(world: World, service: Service): NodeExclusion {
  const { before, labels } = world;
  const key = qualifiedName(service);
  const usesNodes =
    service.type === 'LoadBalancer' && !targetsPods(findResource(before, LOAD_BALANCER_SERVICES, service.namespace, service.name)?.content);
  return {
    bypassesNodes: service.type === 'LoadBalancer' && !usesNodes,
    excludes(name) {
      const node = usesNodes && findNode(before, name);
      if (!node) return false;
      const isRouted = operatorsOf(world)?.routesThrough(key, name);
      // An unknown controller may ignore the label, so only labels that the plan sets count.
      return isRouted === undefined
        ? node.labels?.[EXCLUDE_LABEL] === undefined && labels.valueOn(name, EXCLUDE_LABEL) !== undefined
        : !isRouted;
    },
    causes: () => (usesNodes ? [labels.lastChange([EXCLUDE_LABEL]) ?? []].flat() : []),
  };
}
