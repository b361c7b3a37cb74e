/** Resolves the nodes that the upgrade of a cluster or a pool reaches. */
import { describedPoolOf, poolTraitsOf } from '../../../../kubernetes/platforms/rollouts.js';
import { uniqueBy } from '../../../../model/collections.js';
import type { Inventory } from '../../../../model/inventory.js';
import { list } from '../../../../model/list.js';
import type { ActionStep, Caveat, NodeTarget, Plan, Step } from '../../../../model/plan.js';
import type { RolloutSettings } from '../../../../model/rollout.js';
import { EVERY_NODE } from '../../../../model/targets.js';
import { poolOf, selectNodes } from '../../../read/pools/groups.js';
import { soleEffect } from '../run-step.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';

/** Commands that make a provider upgrade a whole cluster. */
export const BY_PROVIDER: Caveat = {
  key: 'provider-upgrade',
  severity: 'warning',
  message: 'this is simulated as an upgrade by the provider, without the pool settings and other changes that come with it',
  advice: 'write upgrade steps with their rollout settings, or check a Terraform plan with premortem diff',
  incomplete: true,
};

function byProvider(step: ActionStep, to: string | undefined): Step[] {
  const { nodes: _nodes, gates, wait, ...command } = step;
  const upgrade = (component: string): ActionStep => ({
    ...simulatedAs({ ...command, gates: [] }, { action: 'upgrade', component, ...(to !== undefined && { to }) }),
    id: `${step.id}/${component}`,
  });
  return [
    { ...upgrade('control-plane'), caveats: [...(step.caveats ?? []), BY_PROVIDER] },
    { ...upgrade('kubelet'), caveats: [], nodes: EVERY_NODE, gates, ...(wait && { wait }) },
  ];
}

export const withClusterUpgrades = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step, batch) => {
    const effect = soleEffect(inferredEffects(step));
    if (effect?.kind !== 'cluster-upgrade' || effect.by !== 'provider' || batch) return undefined;
    return inventory.controlPlane?.managed ? byProvider(step, effect.version) : undefined;
  });

const missingPool = (pool: string): Caveat => ({
  key: `pool/${pool}`,
  severity: 'warning',
  message: `no node is in the pool ${pool}, so the step is simulated without it`,
  advice: 'check the name, and that the nodes in the input have their labels',
});

/** Reports the settings of a step that the provider refuses, and the described settings of its pools that are not simulated. */
function checkSettings(rollout: RolloutSettings, target: NodeTarget | undefined, inventory: Inventory): Caveat[] {
  const traits = poolTraitsOf(rollout.platform);
  if (!traits.settings) return [];
  return uniqueBy(target ? selectNodes(inventory, target) : inventory.nodes, (node) => poolOf(traits, node) ?? '').flatMap((node) => {
    const pool = poolOf(traits, node);
    if (pool === undefined || rollout.pools?.includes(pool) === false) return [];
    const warn = (key: string, message: string, advice: string): Caveat[] => [
      { key: `${key}/${pool}`, severity: 'warning', message, advice },
    ];
    const refusal = traits.refusalOf?.(node, rollout);
    if (refusal) return warn('refused', `the settings for the pool ${pool} are refused: ${refusal}`, 'remove the setting');
    const fields = (target && describedPoolOf(inventory, node)?.unsimulated) ?? [];
    const advice = 'review the setting, then suppress this finding with a reason';
    return fields.length > 0 ? warn('settings', `the pool ${pool} is simulated without ${list(fields)}`, advice) : [];
  });
}

/** Applies an upgrade without nodes to all of them, and reports the pools that have none. */
export function withRolloutTargets(plan: Plan, inventory: Inventory): Plan {
  const { nodes } = inventory;
  return rewriteActions(plan, (step, batch) => {
    const { action, component, rollout, caveats = [] } = step;
    if (!rollout || action === 'add') return undefined;
    const missing = rollout.pools?.filter((pool) => !nodes.some((node) => poolOf(poolTraitsOf(rollout.platform), node) === pool)) ?? [];
    const needsNodes = action === 'upgrade' && component !== 'control-plane' && !(step.nodes ?? batch);
    return [
      {
        ...step,
        ...(needsNodes && { nodes: EVERY_NODE, component: component ?? 'cluster' }),
        caveats: [
          ...caveats,
          ...missing.map(missingPool),
          ...checkSettings(rollout, needsNodes ? EVERY_NODE : (step.nodes ?? batch), inventory),
        ],
      },
    ];
  });
}
