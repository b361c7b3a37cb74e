/** An upgrade of `<node-pool>` is carried out for each pool of the cluster. */
import { type Inventory, labelOf } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { PLATFORMS, poolLabelsOf } from '../../pools/platforms.js';
import type { PlatformName } from '../../../model/rollout.js';

export const isPoolName = (name: string): boolean =>
  /^(?:(?:YOUR|MY|MANAGED|WORKER|TARGET)_)?(?:(?:NODE_?|AGENT_?)?POOL|NODE_?GROUP|NG)(?:_?NAME)?$/.test(name);

const UPGRADES_POOL =
  /\b(?:update-nodegroup-version|eksctl upgrade nodegroup|aks nodepool upgrade|container (?:clusters|node-pools) upgrade)\b.*/g;

/** The commands that upgrade a pool, each on one line. */
export const poolUpgradesIn = (commands: string): string[] => commands.replaceAll(/\\\s*\n/g, ' ').match(UPGRADES_POOL) ?? [];

export const poolsOf = memoize(({ nodes }: Inventory): readonly string[] => {
  const labels = (Object.keys(PLATFORMS) as PlatformName[]).flatMap(poolLabelsOf);
  return [...new Set(nodes.flatMap((node) => labels.map((label) => labelOf(node, label)).find(Boolean) ?? []))];
});
