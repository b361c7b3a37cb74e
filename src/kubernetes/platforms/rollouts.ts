import { type Inventory, isControlPlane, labelOf, type Node } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import type { DescribedPool } from '../../model/rollout.js';
import { registered } from '../../model/registry.js';
import type { PoolTraits } from './platform.js';

/** How each platform updates and deletes node pools, keyed by the value of `rollout.platform` in a step. */
export const poolTraits = lazy(
  (): Readonly<Record<string, PoolTraits>> =>
    Object.fromEntries(registered('platforms').flatMap(({ pools = {} }) => Object.entries(pools))),
);

/** How each managed Kubernetes service updates and deletes node pools. */
export const managedPools = lazy((): readonly PoolTraits[] =>
  registered('platforms').flatMap(({ name, isManaged, pools }) => (isManaged && pools?.[name]) || []),
);

/** The default node pool behavior for a managed service that premortem does not know. */
export const UNKNOWN_PROVIDER: PoolTraits = { title: 'the provider', update: {} };

export const poolTraitsOf = (name: string): PoolTraits => poolTraits()[name] ?? UNKNOWN_PROVIDER;

export const poolLabelsOf = ({ poolLabel, poolLabelAlias }: PoolTraits): string[] => [poolLabel ?? [], poolLabelAlias ?? []].flat();

/** The node labels that identify node pools in which the cloud automatically replaces a terminated machine. */
export const replacingPoolLabels = lazy((): readonly string[] =>
  Object.values(poolTraits())
    .filter(({ replacesTerminatedMachines }) => replacesTerminatedMachines)
    .flatMap(poolLabelsOf),
);

export const poolLabels = lazy(() => Object.values(poolTraits()).flatMap(poolLabelsOf));

export const poolNameOf = ({ labels = {} }: Pick<Node, 'labels'>): string | undefined =>
  poolLabels()
    .map((label) => labels[label])
    .find(Boolean);

export const isInPool = ({ labels = {} }: Node, { platform, name }: Pick<DescribedPool, 'platform' | 'name'>): boolean =>
  poolLabelsOf(poolTraitsOf(platform)).some((label) => labels[label] === name);

export const describedPoolOf = ({ pools }: Inventory, node: Node): DescribedPool | undefined => pools?.find((pool) => isInPool(node, pool));

/** Whether a cluster has neither control-plane nodes nor the node pools of a different provider. */
export function mayBeManagedBy(provider: string, { nodes }: Inventory): boolean {
  const foreignLabels = managedPools()
    .filter((pools) => pools !== poolTraitsOf(provider))
    .map(({ poolLabel }) => poolLabel!);
  return !nodes.some((node) => isControlPlane(node) || foreignLabels.some((label) => labelOf(node, label) !== undefined));
}
