/** What is known of the nodes that a pool adds. */
import { managedLabelPattern } from '../../../kubernetes/node-template.js';
import { type Inventory, labelOf, type Node } from '../../../model/inventory.js';
import type { NewPool, NodeTemplate } from '../../../model/rollout.js';
import { poolLabelsOf, poolTraitsOf } from '../../../kubernetes/platforms/rollouts.js';

const INSTANCE_TYPE = 'node.kubernetes.io/instance-type';

export const zonesOf = (nodes: readonly Node[]): string[] => [...new Set(nodes.flatMap(({ zone }) => zone ?? []))];

/** AKS names a zone by its number, and labels nodes with REGION-NUMBER. */
const zonesNamed = (names: readonly string[], known: readonly string[]): string[] =>
  names.map((name) => known.find((zone) => zone.endsWith(`-${name}`)) ?? name);

export function templateOfNewPool(platform: string, name: string, pool: NewPool, { nodes }: Inventory): NodeTemplate {
  const { size, maxSize = 0, instanceType, taints = [], hasOtherLabels = false } = pool;
  const known = zonesOf(nodes);
  const zones = pool.zones && zonesNamed(pool.zones, known);
  const count = Math.max(size, maxSize) * (poolTraitsOf(platform).isPerZone ? Math.max(1, (zones ?? known).length) : 1);
  const sameType = instanceType && nodes.find((node) => labelOf(node, INSTANCE_TYPE)?.toLowerCase() === instanceType.toLowerCase());
  const labels = {
    ...Object.fromEntries(poolLabelsOf(poolTraitsOf(platform)).map((label) => [label, name])),
    ...(instanceType && { [INSTANCE_TYPE]: sameType ? labelOf(sameType, INSTANCE_TYPE)! : instanceType }),
    ...pool.labels,
  };
  return {
    count,
    labels,
    hasOtherLabels,
    taints,
    maxZones: Math.min(count, zones?.length ?? pool.subnets ?? count),
    ...(zones && { zones }),
    allocatable: { ...(sameType && sameType.allocatable), ...(pool.maxPods && { pods: pool.maxPods }) },
  };
}

/** More nodes like those that a pool has. Taints that controllers set on single nodes are left out. */
export function templateOfExistingPool(nodes: readonly Node[], count: number): NodeTemplate {
  const [{ labels = {}, taints = [], allocatable }] = nodes as [Node];
  return {
    count,
    labels: Object.fromEntries(Object.entries(labels).filter(([key, value]) => nodes.every((node) => labelOf(node, key) === value))),
    hasOtherLabels: false,
    taints: taints.filter(
      ({ key }) =>
        !(key.startsWith('node.') && managedLabelPattern().test(key)) && nodes.every((node) => node.taints?.some((one) => one.key === key)),
    ),
    maxZones: count,
    ...(allocatable && { allocatable }),
  };
}
