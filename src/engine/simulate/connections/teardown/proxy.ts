import { describeDuration } from '../../../../model/duration.js';
import type { Cause } from '../../../../model/timeline.js';
import { firstWriteTime, scheduleInFlightTeardown } from './in-flight-data.js';
import { type DeadConnection, closeOnFirstReply, idleExpiry } from './dead-connection.js';
import { nextKeepAliveProbeAt, keepAliveTimeoutAt } from '../../../../model/tcp-timers.js';

/** Teardown by a full proxy: when its server-side connection fails, it closes the client's too. */
export function scheduleProxyTeardown(connection: DeadConnection): void {
  if (connection.client.writes) writes(connection);
  else {
    keepAlive(connection);
    halfClose(connection);
  }
}

/** The proxy's keepalives to the member. Data in flight suppresses them, so they only matter for clients that do not write. */
function keepAlive(connection: DeadConnection): void {
  const { balancer, peer, clock, serverSideDropped, later, cause } = connection;
  const { keepAlive: setting, probing } = balancer.traits;
  const idleTime = setting.value ?? setting.default;
  if (typeof idleTime !== 'number') return;
  const place = balancer.placeOf(setting.field);
  const onReset = (): Cause =>
    cause(
      `${balancer.name}'s keepalive (${describeDuration(idleTime)}) reaches ${peer.name}, which replies with a TCP reset that closes the client connection`,
      place,
      `closes the connection: the first keepalive after ${describeDuration(idleTime)} gets a TCP reset`,
    );
  later(idleTime, () => {
    if (serverSideDropped()) return undefined;
    if (peer.answersAt(clock.now)) return onReset();
    closeOnFirstReply(
      unlessServerSideDropped(connection),
      (from) => (probing ? nextKeepAliveProbeAt({ idle: idleTime, ...probing }, from) : Math.max(from, idleTime)),
      onReset,
    );
    return undefined;
  });
  if (probing)
    later(keepAliveTimeoutAt({ idle: idleTime, ...probing }), () =>
      serverSideDropped()
        ? undefined
        : cause(
            `${balancer.name}'s keepalives to ${peer.name} get no reply, so it closes the connection`,
            place,
            'closes the connection: its keepalives get no reply',
          ),
    );
}

/** HAProxy's `timeout client` sends a FIN to the member only. The FIN is retransmitted like any other data. */
function halfClose(connection: DeadConnection): void {
  const { balancer, peer, cause } = connection;
  const { halfClose: after, retransmission } = balancer.traits;
  if (!after) return;
  const place = balancer.placeOf(after.field);
  scheduleInFlightTeardown(unlessServerSideDropped(connection), idleExpiry(connection, after.value), {
    limit: retransmission,
    onTimeout: () => cause(`${balancer.name} times out sending its FIN to ${peer.name}`, place, 'times out sending its FIN'),
    onReset: () =>
      cause(
        `${balancer.name}'s FIN gets a TCP reset from the restarted ${peer.name}`,
        place,
        'its FIN gets a TCP reset after the host is back',
      ),
  });
}

/** The proxy accepts the client's writes but cannot deliver them. */
function writes(connection: DeadConnection): void {
  const { balancer, peer, cause } = connection;
  const place = balancer.placeOf('vendor');
  scheduleInFlightTeardown(unlessServerSideDropped(connection), firstWriteTime(connection), {
    limit: balancer.traits.retransmission,
    onTimeout: () =>
      cause(`${balancer.name} times out forwarding the heartbeats and resets the client connection`, place, 'TCP retransmissions time out'),
    onReset: () =>
      cause(
        `a heartbeat that ${balancer.name} retransmits gets a TCP reset from the restarted ${peer.name}`,
        place,
        'gets a TCP reset after the host is back',
      ),
  });
}

/** Ignores server-side events once the balancer has discarded that side. */
const unlessServerSideDropped = (connection: DeadConnection): DeadConnection => ({
  ...connection,
  later: (delay, why) => connection.later(delay, () => (connection.serverSideDropped() ? undefined : why())),
});
