/** How a controller replaces the pods of a workload whose template has changed. */
import type { Workload } from '../model/inventory.js';

export interface RolloutPace {
  /** The pods that are replaced. */
  readonly pods: number;
  /** How many may be unavailable at a time. With 0, each new pod is Ready before an old one stops. */
  readonly unavailable: number;
  /** How many additional pods may run meanwhile. */
  readonly surge: number;
}

type Rolled = Pick<Workload, 'kind' | 'strategy' | 'partition' | 'paused'>;

/**
 * A Deployment's limits default to 25%; its surge rounds up and its unavailability down (kubernetes `pkg/controller/deployment/util`,
 * ResolveFenceposts). A DaemonSet defaults to one unavailable pod and no surge, and rounds both up. With a surge, it stops no pod
 * early (`pkg/controller/daemon/update.go`, rollingUpdate). A StatefulSet replaces the pods from its partition on,
 * one at a time: its `maxUnavailable` depends on a feature gate.
 */
export function rolloutPace({ kind = 'Deployment', strategy = {}, partition = 0, paused }: Rolled, replicas: number): RolloutPace {
  const scaled = (limit: number | string, round: (share: number) => number): number =>
    typeof limit === 'number' ? limit : round((Number.parseFloat(limit) * replicas) / 100) || 0;
  const pace = (pods: number, unavailable: number, surge: number): RolloutPace => ({
    pods,
    unavailable: Math.min(pods, surge === 0 ? Math.max(1, unavailable) : unavailable),
    surge: Math.min(pods, surge),
  });
  if (paused || strategy.type === 'OnDelete' || kind === 'ReplicaSet') return pace(0, 0, 0);
  if (strategy.type === 'Recreate') return pace(replicas, replicas, 0);
  if (kind === 'StatefulSet') return pace(Math.max(0, replicas - partition), 1, 0);
  if (kind === 'DaemonSet') {
    const surge = scaled(strategy.maxSurge ?? 0, Math.ceil);
    return pace(replicas, surge > 0 ? 0 : scaled(strategy.maxUnavailable ?? 1, Math.ceil), surge);
  }
  return pace(replicas, scaled(strategy.maxUnavailable ?? '25%', Math.floor), scaled(strategy.maxSurge ?? '25%', Math.ceil));
}

/** Whether a rollout of a Deployment keeps an old pod running until a new one is Ready. */
export function startsBeforeStopping(workload: Rolled, replicas: number): boolean {
  const { surge, unavailable } = rolloutPace(workload, replicas);
  return (workload.kind ?? 'Deployment') === 'Deployment' && surge > 0 && unavailable < replicas;
}

/** In seconds (https://kubernetes.io/docs/concepts/workloads/controllers/deployment/#progress-deadline-seconds). */
export const DEFAULT_PROGRESS_DEADLINE = 600;

/** How long a new pod needs to become Ready, as far as the input shows it. */
export const podStartSeconds = ({ minStartSeconds = 0, observedStart }: Workload): number =>
  Math.max(minStartSeconds, (observedStart?.longest ?? 0) / 1000);

/** The project's own lower limit on the wait for a rollout. */
const LEAST_TIMEOUT_MINUTES = 10;

/**
 * How many minutes to wait for a rollout: twice its expected time. `kubectl rollout status` waits for available pods, so each round takes
 * `minReadySeconds` too (kubectl `pkg/polymorphichelpers/rollout_status.go`).
 */
export function rolloutTimeoutMinutes(workload: Workload, replicas = workload.replicas ?? 1): number {
  const { surge, unavailable } = rolloutPace(workload, replicas);
  const round = podStartSeconds(workload) + (workload.minReadySeconds ?? 0);
  return Math.max(LEAST_TIMEOUT_MINUTES, Math.ceil((2 * round * Math.ceil(replicas / Math.max(1, surge + unavailable))) / 60));
}
