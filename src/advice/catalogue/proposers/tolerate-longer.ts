import type { Inventory, Workload } from '../../../model/inventory.js';
import { formatNames, ownerOf, ownersOf, propose, type Proposer } from '../mitigation.js';

type Tolerations = NonNullable<Workload['tolerations']>;

const NOT_READY_TAINTS = ['node.kubernetes.io/not-ready', 'node.kubernetes.io/unreachable'];

/** Pods that tolerate the whole downtime are not evicted, and restart on their node. */
export const tolerateLonger: Proposer = (situation) => {
  const { inventory, impacts } = situation;
  const evicted = impacts.filter(({ kind, covered, class: by }) => kind === 'pod-eviction' && !covered && by.node !== undefined);
  if (evicted.length === 0 || evicted.some(({ worst }) => worst.to === null)) return [];
  const hosts = new Set(evicted.map(({ class: by }) => by.node));
  const downtime = Math.max(...evicted.map(({ worst, cause }) => worst.to! - (cause[0]?.at ?? worst.from)));
  const seconds = Math.ceil(downtime / 60_000) * 60;
  const owners = inventory.workloads.filter(({ kind, pods }) => kind !== 'DaemonSet' && pods?.some(({ node }) => hosts.has(node)));
  if (owners.length === 0) return [];
  const names = owners.map(({ name }) => name);
  return propose(situation, {
    change: `set tolerationSeconds ${seconds} for ${NOT_READY_TAINTS.map((key) => key.split('/')[1]).join(' and ')} on ${formatNames(names, 'workloads')}`,
    kind: 'setting',
    ...(owners.length === 1 ? ownerOf(owners[0]!.name) : ownersOf('the pods')),
    inventory: tolerating(inventory, owners, seconds),
    ahead: true,
    cost: 'restarts the pods, so set it days ahead; also delays eviction after a real node failure',
  });
};

function tolerating(inventory: Inventory, owners: readonly Workload[], tolerationSeconds: number): Inventory {
  const longer = (tolerations: Workload['tolerations']): Tolerations => [
    ...NOT_READY_TAINTS.map((key) => ({ key, operator: 'Exists' as const, effect: 'NoExecute' as const, tolerationSeconds })),
    ...(tolerations ?? []).filter(({ key }) => key === undefined || !NOT_READY_TAINTS.includes(key)),
  ];
  const { dns } = inventory;
  const own = (workload: Workload) => dns?.workload?.split('/').pop() === workload.name;
  return {
    ...inventory,
    ...(dns && owners.some(own) && { dns: { ...dns, tolerations: longer(dns.tolerations) } }),
    workloads: inventory.workloads.map((workload) =>
      owners.includes(workload) ? { ...workload, tolerations: longer(workload.tolerations) } : workload,
    ),
  };
}
