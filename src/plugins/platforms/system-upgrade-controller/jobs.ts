/** Where the Jobs of a system-upgrade-controller Plan cannot run (rancher/system-upgrade-controller `pkg/upgrade/job/job.go`). */
import { tolerates } from '../../../kubernetes/scheduler/filters/taint-toleration.js';
import type { Node } from '../../../model/inventory.js';
import type { Caveat } from '../../../model/plan.js';
import type { UpgradeJobs } from './job-settings.js';

/** The key of a taint that keeps the Job off a node. Every Job tolerates a cordon. */
export const blockingTaint = ({ tolerations = [] }: UpgradeJobs, { taints }: Node): string | undefined =>
  taints?.find(
    (taint) =>
      taint.effect !== 'PreferNoSchedule' &&
      taint.key !== 'node.kubernetes.io/unschedulable' &&
      !tolerations.some((toleration) => tolerates(toleration, taint)),
  )?.key;

export function jobCaveats(name: string, jobs: UpgradeJobs, nodes: readonly Node[]): Caveat[] {
  const caveats = (jobs.unsimulated ?? []).map(
    (field): Caveat => ({
      key: `${name} ${field}`,
      severity: field === 'spec.window' || field === 'spec.postCompleteLabels' ? 'info' : 'warning',
      message: `${field} of Plan ${name} is not modelled, so the upgrade is simulated without it`,
      advice: 'check its effect manually',
    }),
  );
  const [first, ...others] = nodes.filter((node) => blockingTaint(jobs, node) !== undefined);
  if (!first) return caveats;
  const where = others.length > 0 ? `${first.name} and ${others.length} more` : first.name;
  const message = `Plan ${name} never upgrades ${where}: its Job does not tolerate the taint ${blockingTaint(jobs, first)}`;
  return [
    ...caveats,
    { key: `${name} spec.tolerations`, severity: 'warning', message, advice: 'add the taint to spec.tolerations of the Plan' },
  ];
}
