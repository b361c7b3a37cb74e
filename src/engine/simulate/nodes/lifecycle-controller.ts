import { append } from '../../../model/collections.js';
import type { Clock } from '../engine/clock.js';
import type { ZoneHealth } from './zone-health.js';
import type { Leaders } from '../control-plane/leader-election.js';
import { LEADER_RENEW_DEADLINE } from '../engine/timing.js';

/** The node lifecycle controller. While it can write to the API, it marks nodes NotReady and evicts their pods. */
export interface Lifecycle extends ZoneHealth {
  /** From a node's last heartbeat until it is NotReady, and from then until pods with the default toleration are evicted. */
  readonly grace: number;
  readonly toleration: number;
  /** When the controller last restarted, or negative infinity. Undefined while it cannot write to the API. */
  readonly from: () => number | undefined;
  /**
   * Since when the controller has observed something that began at a time. `since` also allows for a leader change, which is an unknown.
   */
  readonly observedSince: (began: number) => number;
  readonly since: (began: number) => number;
  /** Defers an action until the controller can write again. */
  readonly whenLooking: (action: () => void) => void;
  /** Runs an action as soon as the NotReady nodes of the zone are being tainted. */
  readonly whenTainting: (action: () => void, zone: string) => void;
  /** Called after each step of the clock, before the observers. */
  readonly update: () => void;
}

/**
 * `canWrite`: whether the API accepts the controller's writes now. An outage longer than the renew deadline ends kube-controller-manager
 * (client-go `leaderelection`, `RenewDeadline`). Its successor counts grace periods and tolerations from its own start, because they are
 * kept in memory (kubernetes `pkg/controller/nodelifecycle`).
 */
export function watchLifecycle(
  canWrite: () => boolean,
  zones: ZoneHealth,
  leaders: Leaders,
  clock: Clock,
  grace: number,
  toleration: number,
): Lifecycle {
  const awaitingTaint = new Map<string, (() => void)[]>();
  let deferred: (() => void)[] = [];
  let failingSince: number | undefined;
  let from = Number.NEGATIVE_INFINITY;
  const lifecycle: Lifecycle = {
    grace,
    toleration,
    from() {
      lifecycle.update();
      return failingSince === undefined ? from : undefined;
    },
    observedSince: (began) => Math.max(began, from),
    since: (began) => Math.max(began, from, leaders.since(began)),
    state: zones.state,
    turn: zones.turn,
    whenLooking: (action) => void deferred.push(action),
    whenTainting(action, zone) {
      if (zones.state(zone) === 'evicting') return action();
      append(awaitingTaint, zone, action);
    },
    update() {
      for (const [zone, due] of awaitingTaint) {
        if (zones.state(zone) !== 'evicting') continue;
        awaitingTaint.delete(zone);
        for (const action of due) action();
      }
      if (!canWrite()) {
        failingSince ??= clock.now;
        return;
      }
      if (failingSince === undefined) return;
      if (clock.now - failingSince >= LEADER_RENEW_DEADLINE) from = clock.now;
      failingSince = undefined;
      for (const delay of [grace, toleration, grace + toleration]) clock.wake(clock.now + delay);
      const due = deferred;
      deferred = [];
      for (const action of due) action();
    },
  };
  return lifecycle;
}
