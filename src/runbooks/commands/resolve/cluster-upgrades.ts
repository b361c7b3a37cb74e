/** Commands that make a provider upgrade a whole cluster. */
import type { Inventory } from '../../../model/inventory.js';
import type { ActionStep, Caveat, Plan, Step } from '../../../model/plan.js';
import { EVERY_NODE } from '../../../model/targets.js';
import { soleEffect } from '../run-step.js';
import { inferredEffects, rewriteActions, simulatedAs } from './rewrite.js';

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
