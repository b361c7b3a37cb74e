/** Completes the nodes with what other objects show about them. */
import { isKernelBelow } from '../../../kubernetes/kernel-version.js';
import { platformOf } from '../../../kubernetes/platforms/detect.js';
import { isInPool } from '../../../kubernetes/platforms/rollouts.js';
import { type Inventory, isControlPlane, type Node } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { evidence } from '../../../model/remarks.js';
import { identified } from '../../../model/wording.js';
import { type Cluster, withFacts } from './facts.js';
import { doubtOnNodes } from '../../../model/doubt.js';

/**
 * The first kernel on which containers can run with cgroup v2: version 2 is official from 4.5 on and has the cpu controller, which the
 * kubelet needs, from 4.15 on (cgroups(7)); runc must not be used with it on anything older
 * (https://github.com/opencontainers/runc/blob/main/docs/cgroup-v2.md). Distributions did not bring it to older kernels: RHEL 7 (3.10)
 * never had it, and RHEL 8, where it can be switched on, has 4.18.
 */
const FIRST = [4, 15] as const;

/** Sets `cgroupVersion` to v1 where it is unknown and the kernel is too old for v2. Findings then point at the kernel version. */
export const joinCgroups = (nodes: readonly Node[]): readonly Node[] =>
  nodes.map((node) =>
    node.cgroupVersion !== undefined || !isKernelBelow(node.kernelVersion, ...FIRST)
      ? node
      : withFacts(node, { cgroupVersion: { value: 'v1', place: placeOf(node, 'kernelVersion') } }),
  );

/** The described node pools. Of two descriptions of a pool, the later one counts. One without nodes may be of another cluster. */
export function joinPools({ fragments, remarks }: Cluster, nodes: readonly Node[]): Pick<Inventory, 'pools'> {
  const described = fragments.flatMap(({ pools = [] }) => pools);
  const pools = [...new Map(described.map((pool) => [`${pool.platform} ${pool.name}`, pool])).values()];
  const unlabeled = nodes
    .filter((node) => !node.labels && !isControlPlane(node) && !pools.some((pool) => isInPool(node, pool)))
    .map(({ name }) => name);
  for (const pool of pools.filter((one) => !nodes.some((node) => isInPool(node, one))))
    remarks.add({
      rule: 'input/ignored',
      severity: unlabeled.length > 0 ? 'warning' : 'info',
      key: `pool ${pool.name}`,
      ...doubtOnNodes(unlabeled, 'disruption'),
      ...(unlabeled.length > 0 && { remediation: 'add the labels of the nodes: kubectl get nodes -o json' }),
      message: identified(`no node is in the pool ${pool.name}, so its description is not used`, 'pools/without-nodes', pool.name),
      evidence: [evidence(placeOf(pool), 'has no nodes')],
    });
  return pools.length > 0 ? { pools } : {};
}

/** On a platform that does not taint servers by default, a server with unknown taints is assumed to take pods. */
export function withSchedulableServers(inventory: Inventory): Inventory {
  const { nodes, believed } = inventory;
  const isOpen = (node: Node) => node.taints === undefined && isControlPlane(node);
  const platform = platformOf(inventory);
  const first = nodes.find(isOpen);
  if (!first || !platform?.hasUntaintedServers) return inventory;
  return {
    ...inventory,
    nodes: nodes.map((node) => (isOpen(node) ? { ...node, taints: [] } : node)),
    believed: [
      ...believed,
      {
        text: `pods may run on server nodes: ${platform.title} does not taint them by default, and no taints are specified`,
        places: [placeOf(first, 'name')],
      },
    ],
  };
}
