import { isAllOfKubernetes } from '../../../kubernetes/platforms/components.js';
import { isPreviousMinor, providerWithRollback, rollbackCondition } from '../../../kubernetes/platforms/rollbacks.js';
import type { Finding } from '../../../model/finding.js';
import type { Inventory } from '../../../model/inventory.js';
import { placeOf } from '../../../model/place.js';
import { actionsOf, type Plan } from '../../../model/plan.js';
import { identified } from '../../../model/wording.js';
import { unusedInput } from '../../read/explain/problem.js';

/** No object shows when a control plane was upgraded, so a rollback is a condition, unless the plan itself has made that upgrade. */
export function rollbackConditions(plan: Plan, inventory: Inventory): Finding[] {
  const upgrades = actionsOf(plan.steps).filter(({ action }) => action === 'upgrade');
  const rollback = upgrades.find(
    ({ component, to }) =>
      (component === 'control-plane' || component === 'kube-apiserver' || isAllOfKubernetes(component)) &&
      isPreviousMinor(inventory.kubernetesVersion, to),
  );
  const provider = rollback && providerWithRollback(inventory);
  if (!provider) return [];
  const condition = rollbackCondition(provider, rollback.to!);
  const message = identified(
    `the rollback to ${rollback.to} is accepted only if ${condition}`,
    'versions/provider-rollback',
    rollback.id,
    rollback.to,
  );
  const finding = unusedInput('input/plan', placeOf(rollback, 'to'), message, 'refused otherwise', {
    doubt: { cause: 'condition' },
    remediation: "check the date of the last upgrade and the provider's other prerequisites for a rollback",
  });
  return [{ ...finding, conditions: [condition] }];
}
