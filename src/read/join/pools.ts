import type { Inventory, Node } from '../../model/inventory.js';
import { placeOf } from '../../model/place.js';
import { identified } from '../../model/wording.js';
import { isInPool } from '../../kubernetes/platforms/rollouts.js';
import type { Cluster } from './facts.js';
import { evidence } from '../../model/remarks.js';

/** The described node pools. Of two descriptions of a pool, the later one counts. One without nodes may be of another cluster. */
export function joinPools({ fragments, remarks }: Cluster, nodes: readonly Node[]): Pick<Inventory, 'pools'> {
  const described = fragments.flatMap(({ pools = [] }) => pools);
  const pools = [...new Map(described.map((pool) => [`${pool.platform} ${pool.name}`, pool])).values()];
  for (const pool of pools.filter((one) => !nodes.some((node) => isInPool(node, one))))
    remarks.add({
      rule: 'input/ignored',
      severity: 'info',
      key: `pool ${pool.name}`,
      message: identified(`no node is in the pool ${pool.name}, so its description is not used`, 'pools/without-nodes', pool.name),
      evidence: [evidence(placeOf(pool), 'has no nodes')],
    });
  return pools.length > 0 ? { pools } : {};
}
