import type { Inventory } from '../../../model/inventory.js';
import type { Caveat, Plan } from '../../../model/plan.js';
import { EVERY_NODE } from '../../../model/targets.js';
import { poolTraitsOf } from '../../../platforms/rollouts.js';
import { poolOf } from '../../../read/pools/groups.js';
import { rewriteActions } from './rewrite.js';

const missingPool = (pool: string): Caveat => ({
  key: `pool/${pool}`,
  severity: 'warning',
  message: `no node is in the pool ${pool}, so the step is simulated without it`,
  advice: 'check the name, and that the nodes in the input have their labels',
});

/** Applies an upgrade without nodes to all of them, and reports the pools that have none. */
export function withRolloutTargets(plan: Plan, { nodes }: Inventory): Plan {
  return rewriteActions(plan, (step, batch) => {
    const { action, component, rollout, caveats = [] } = step;
    if (!rollout || action === 'add') return undefined;
    const missing = rollout.pools?.filter((pool) => !nodes.some((node) => poolOf(poolTraitsOf(rollout.platform), node) === pool)) ?? [];
    const needsNodes = action === 'upgrade' && component !== 'control-plane' && !(step.nodes ?? batch);
    return [
      {
        ...step,
        ...(needsNodes && { nodes: EVERY_NODE, component: component ?? 'cluster' }),
        caveats: [...caveats, ...missing.map(missingPool)],
      },
    ];
  });
}
