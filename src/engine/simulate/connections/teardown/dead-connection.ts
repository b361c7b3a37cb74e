import type { Place } from '../../../../model/place.js';
import type { Cause } from '../../../../model/timeline.js';
import type { ScenarioChoices } from '../../engine/choices.js';
import type { ClientTraits } from '../clients/traits.js';
import type { Clock } from '../../engine/clock.js';
import type { Balancer } from '../../balancer/balancers.js';

/** The receiver of a dead connection's packets: the stopped host's kernel once it is back, or the instance that replaced it. */
export interface Peer {
  readonly name: string;
  /** Whether a packet sent at that time is answered. May branch the scenario, and the answer then stays fixed. */
  readonly answersAt: (time: number) => boolean;
  /** True if it is answered under every timing. Never branches the scenario. */
  readonly certainlyAnswersAt: (time: number) => boolean;
  /** The time from which packets are answered, or undefined if no step has started the host yet. May branch the scenario. */
  readonly answersFrom: () => number | undefined;
  /** Calls `what` once, when the host is Ready again. */
  readonly whenBack: (what: () => void) => void;
}

/** The context for scheduling the teardown of a dead connection. Delays are milliseconds since `at`. */
export interface DeadConnection {
  readonly at: number;
  readonly client: ClientTraits;
  readonly balancer: Balancer;
  readonly peer: Peer;
  readonly clock: Clock;
  readonly choices: ScenarioChoices;
  /** Identifies the stop in the keys of choices. */
  readonly key: string;
  /** The client closes the connection long before any TCP timeout, so those timings need not be explored. */
  readonly selfHealing: boolean;
  /** The delay until the client's HTTP/2 PING. Undefined without the health check. */
  readonly pingsAfter: number | undefined;
  /** Whether the balancer has discarded its server-side connection. */
  readonly serverSideDropped: () => boolean;
  /** Closes the connection after `delay`, if it is still dead and `why` returns a cause. */
  readonly later: (delay: number, why: () => Cause | undefined) => void;
  /** Creates a cause at the current time. */
  readonly cause: (event: string, place: Place, label: string) => Cause;
  /** The client's name in cause chains: `kube-proxy v1.18.6`. */
  readonly name: string;
}

/**
 * The delay until a balancer's idle timer expires. A PING is data, so it restarts the timer even if the member never answers (measured with
 * `timeout server` and `timeout tunnel` of HAProxy 2.6). If both are due together, the PING is assumed to come first.
 */
export const idleExpiry = ({ pingsAfter }: DeadConnection, timeout: number): number =>
  pingsAfter !== undefined && pingsAfter <= timeout ? pingsAfter + timeout : timeout;

/**
 * Closes the connection at the first packet that the peer answers. `packet` returns the next send time at or after `from`, or undefined if
 * there is none. If the peer is down again by then, waits for its next return.
 */
export function closeOnFirstReply(
  { at, peer, clock, later }: DeadConnection,
  packet: (from: number) => number | undefined,
  onReset: () => Cause,
): void {
  const wait = () => peer.whenBack(() => from(clock.now - at));
  const from = (time: number): void => {
    const sent = packet(Math.max(0, time));
    if (sent === undefined) return;
    later(sent, () => {
      if (peer.answersAt(clock.now)) return onReset();
      wait();
      return undefined;
    });
  };
  const answers = peer.answersFrom();
  if (answers === undefined) wait();
  else from(answers - at);
}
