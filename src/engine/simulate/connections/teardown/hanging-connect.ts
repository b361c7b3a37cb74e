import { describeDuration } from '../../../../model/duration.js';
import type { Cause } from '../../../../model/timeline.js';
import type { ClientTraits } from '../clients/traits.js';
import type { Balancer } from '../../balancer/balancers.js';
import { DIAL_TIMEOUT } from '../../engine/timing.js';

/** A connect to a dead member that is still in rotation. */
export interface HangingConnect {
  readonly time: number;
  /** The balancer then tries another member itself. */
  readonly redispatched: boolean;
}

/**
 * Behind a full proxy, the client connects at once and waits for the TLS handshake while the proxy retries. With pass-through, its own dial
 * hangs. A mark-down does not abort a pending connect (measured with HAProxy 2.6).
 */
export function hangingConnectOf({ traits }: Balancer, client: ClientTraits): HangingConnect {
  if (traits.passThrough) return { time: DIAL_TIMEOUT, redispatched: false };
  const { redispatch, connectTimeout } = traits;
  const proxy = redispatch ?? connectTimeout ?? Number.POSITIVE_INFINITY;
  const time = Math.min(proxy, client.tcp.handshakeTimeout);
  return { time, redispatched: redispatch !== undefined && time === redispatch };
}

export const hangingConnectCause = (
  at: number,
  client: ClientTraits,
  balancer: Balancer,
  member: string,
  { time }: HangingConnect,
): Cause => ({
  at,
  event: `${balancer.name} still sends new connections to ${member}: a ${client.component} that reconnects hangs for ${describeDuration(time)}`,
  label: 'still receives new connections',
  place: balancer.placeOf(balancer.traits.detectionField),
});

export const connectAttemptFailed = (at: number, client: ClientTraits, balancer: Balancer, member: string): Cause => ({
  at,
  event: `the ${client.component}'s connection attempt to ${member} times out and is retried`,
  label: 'times out on the unavailable member',
  place: balancer.placeOf('members'),
});
