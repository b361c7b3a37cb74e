import type { Inventory, Node } from '../../../model/inventory.js';
import { stepsCausing, formatStepIds, type Proposer, HOST_STOPPING_ACTIONS, propose } from '../mitigation.js';
import { modeOf } from '../../../model/actions.js';

/**
 * Enough for the default grace period of 30 s
 * (https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#graceful-node-shutdown).
 */
const GRACE = { shutdownGracePeriod: '60s', shutdownGracePeriodCriticalPods: '20s' } as const;

/** Graceful node shutdown is the only way to terminate DaemonSet pods before their host stops, because drains skip them. */
export const shutdownGrace: Proposer = (situation) => {
  const steps = stepsCausing(situation, ['service-unreachable'], HOST_STOPPING_ACTIONS).filter((step) => modeOf(step) !== 'abrupt');
  if (steps.length === 0 || !situation.inventory.workloads.some(({ kind }) => kind === 'DaemonSet')) return [];
  return propose(situation, {
    change: `set shutdownGracePeriod ${GRACE.shutdownGracePeriod} for the kubelets of ${formatStepIds(steps.map(({ id }) => id))}`,
    kind: 'setting',
    inventory: withGrace(situation.inventory),
    cost: "requires a kubelet restart, so set it days ahead; logind's InhibitDelayMaxSec must be at least as long",
  });
};

const withGrace = (inventory: Inventory): Inventory => ({
  ...inventory,
  nodes: inventory.nodes.map((node): Node => ({ ...node, kubelet: { ...node.kubelet, ...GRACE } })),
});
