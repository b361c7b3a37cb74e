/** Where the Jobs of a system-upgrade-controller Plan cannot run (rancher/system-upgrade-controller `pkg/upgrade/job/job.go`). */
import { tolerates } from '../../../kubernetes/scheduler/filters/taint-toleration.js';
import type { Node } from '../../../model/inventory.js';
import { firstOf } from '../../../model/list.js';
import type { Caveat } from '../../../model/plan.js';
import type { UpgradeJobs } from './job-settings.js';
import { CONTROLLER, PLAN_GROUP } from './platform.js';

/** The key of a taint that keeps the Job off a node. Every Job tolerates a cordon. */
export const blockingTaint = ({ tolerations = [] }: UpgradeJobs, { taints }: Node): string | undefined =>
  taints?.find(
    (taint) =>
      taint.effect !== 'PreferNoSchedule' &&
      taint.key !== 'node.kubernetes.io/unschedulable' &&
      !tolerations.some((toleration) => tolerates(toleration, taint)),
  )?.key;

/** The controller leaves out a node with this label (SelectConcurrentNodes in `pkg/upgrade/plan/plan.go`). An earlier step may remove it. */
function disabledCaveat(name: string, nodes: readonly Node[]): Caveat[] {
  const label = `plan.${PLAN_GROUP}/${name}`;
  const disabled = nodes.filter(({ labels }) => labels?.[label] === 'disabled').map((node) => node.name);
  if (disabled.length === 0) return [];
  const message = `${CONTROLLER} skips ${firstOf(disabled, 3)} because of the label ${label}=disabled, but the upgrade is simulated there too`;
  return [
    { key: `${name} disabled`, severity: 'warning', message, advice: 'remove the label, or exclude these nodes in spec.nodeSelector' },
  ];
}

export function jobCaveats(name: string, jobs: UpgradeJobs, nodes: readonly Node[]): Caveat[] {
  const caveats = (jobs.unsimulated ?? []).map(
    (field): Caveat => ({
      key: `${name} ${field}`,
      severity: field === 'spec.window' || field === 'spec.postCompleteLabels' ? 'info' : 'warning',
      message: `${field} of Plan ${name} is not modelled, so the upgrade is simulated without it`,
      advice: 'check its effect manually',
    }),
  );
  caveats.push(...disabledCaveat(name, nodes));
  const [first, ...others] = nodes.filter((node) => blockingTaint(jobs, node) !== undefined);
  if (!first) return caveats;
  const where = others.length > 0 ? `${first.name} and ${others.length} more` : first.name;
  const message = `Plan ${name} never upgrades ${where}: its Job does not tolerate the taint ${blockingTaint(jobs, first)}`;
  return [
    ...caveats,
    { key: `${name} spec.tolerations`, severity: 'warning', message, advice: 'add the taint to spec.tolerations of the Plan' },
  ];
}
