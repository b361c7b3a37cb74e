import { milliseconds } from '../../../model/duration.js';
import type { Inventory } from '../../../model/inventory.js';
import type { Place } from '../../../model/place.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { Clock } from '../engine/clock.js';
import { LEADER_LEASE_DURATION, LEADER_RETRY_PERIOD } from '../engine/timing.js';

/** The leaders of kube-controller-manager and kube-scheduler. Their work pauses from the loss of a leader until the next is elected. */
export interface Leaders {
  /** A control-plane host stops, or these processes on it do. */
  readonly lost: (place: Place) => void;
  /** Whether there is no leader now. The leaders' host is an unknown, which is only consulted during a possible takeover. */
  readonly isVacant: () => boolean;
  /** When the current leader took over, if that was after `began`. Otherwise negative infinity. */
  readonly since: (began: number) => number;
}

/**
 * Candidates poll the lease every retry period and take it once it has not changed for the lease duration (client-go
 * `tools/leaderelection`). kube-controller-manager does not release it on exit, and a restarted process is just another candidate. One
 * choice applies to all stops of a plan. `wakes`: the delays after a takeover at which observers must run.
 */
export function watchLeaders(inventory: Inventory, clock: Clock, choices: ScenarioChoices, wakes: readonly number[]): Leaders {
  const flags = inventory.controlPlane?.controllerManager?.flags;
  const time = (flag: string, fallback: number) => milliseconds(flags?.[flag] ?? '') ?? fallback;
  const takeover = time('leader-elect-lease-duration', LEADER_LEASE_DURATION) + time('leader-elect-retry-period', LEADER_RETRY_PERIOD);
  let until = Number.NEGATIVE_INFINITY;
  let place: Place | undefined;
  let woken = until;
  let wasLeaderLost: boolean | undefined;

  function isLeaderLost(): boolean {
    wasLeaderLost ??=
      choices.pick({
        key: 'leader',
        kind: 'fact',
        options: ['on the host that stops', 'on another host'],
        likely: 1,
        what: 'where the kube-controller-manager and kube-scheduler leaders are when a control-plane host stops',
        clauses: [
          'the kube-controller-manager and kube-scheduler leaders are on the host that stops',
          'the kube-controller-manager and kube-scheduler leaders are on another host',
        ],
        place: place!,
        collect: 'kubectl -n kube-system get lease kube-controller-manager kube-scheduler',
      }) === 0;
    if (wasLeaderLost && woken !== until) {
      woken = until;
      for (const wake of [0, ...wakes]) clock.wake(until + wake);
    }
    return wasLeaderLost;
  }

  return {
    lost(where) {
      until = clock.now + takeover;
      place = where;
    },
    isVacant: () => clock.now < until && isLeaderLost(),
    since: (began) => (until > began && isLeaderLost() ? until : Number.NEGATIVE_INFINITY),
  };
}
