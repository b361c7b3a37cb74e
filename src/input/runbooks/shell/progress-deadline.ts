/**
 * `kubectl rollout status` fails once a Deployment has made no progress for its `progressDeadlineSeconds`, whatever `--timeout` says
 * (kubernetes/kubectl `pkg/polymorphichelpers/rollout_status.go`). Each new pod that becomes Ready is progress.
 */
import { DEFAULT_PROGRESS_DEADLINE, podStartSeconds } from '../../../kubernetes/rolling-update.js';
import { milliseconds } from '../../../model/duration.js';
import type { WorkloadQuery } from '../../../model/effects.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { referenceOf, selectWorkloads } from '../commands/resolve/workloads.js';

/** In seconds. */
function limitFor(workload: Workload, given: number | undefined): number {
  const deadline = workload.progressDeadlineSeconds ?? DEFAULT_PROGRESS_DEADLINE;
  const start = podStartSeconds(workload);
  if (start > deadline) return Math.min(given ?? Infinity, deadline);
  // A rollout that keeps making progress can last longer than the deadline.
  const replicas = workload.replicas ?? 1;
  return given ?? (start * replicas > deadline ? deadline * replicas : deadline);
}

/** The duration after which the wait for the rollout of these Deployments fails. `timeout` is that of the command, and `0s` if it is unknown. */
export function withProgressDeadline(timeout: string | undefined, query: WorkloadQuery, inventory: Inventory | undefined): string {
  const references = inventory ? selectWorkloads(query, inventory).references : [];
  const workloads = inventory?.workloads.filter((workload) => references.includes(referenceOf(workload))) ?? [];
  if (workloads.length === 0) return timeout ?? `${DEFAULT_PROGRESS_DEADLINE}s`;
  const given = timeout === undefined ? undefined : milliseconds(timeout)! / 1000;
  const seconds = Math.min(...workloads.map((workload) => limitFor(workload, given)));
  return seconds === given ? timeout! : `${seconds}s`;
}
