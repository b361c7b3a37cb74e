import { type Inventory, type Workload, workloadPath } from '../../../model/inventory.js';
import type { Plan } from '../../../model/plan.js';
import { inferredEffects, rewriteActions } from './rewrite.js';

/** Lists the workloads of uninstalled releases under `affects`. */
export const withReleases = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step) => {
    const uninstalls = inferredEffects(step).calls.flatMap(({ effect }) => (effect.kind === 'uninstall' ? [effect] : []));
    if (uninstalls.length === 0) return undefined;
    const workloads = inventory.workloads
      .filter((workload) =>
        uninstalls.some(({ releases, namespace }) => releases.some((release) => belongsTo(workload, release, namespace))),
      )
      .map(workloadPath);
    if (workloads.length === 0) return undefined;
    return [{ ...step, affects: { workloads }, at: { ...step.at, fields: { ...step.at.fields, affects: 'command' } } }];
  });

/**
 * Charts label and name their objects after the release (https://helm.sh/docs/chart_best_practices/labels/, `fullname` in `helm create`).
 */
function belongsTo({ name, namespace, labels }: Workload, release: string, releaseNamespace: string | undefined): boolean {
  if (releaseNamespace !== undefined && namespace !== undefined && releaseNamespace !== namespace) return false;
  const instance = labels?.['app.kubernetes.io/instance'];
  return instance === undefined ? name === release || name.startsWith(`${release}-`) : instance === release;
}
