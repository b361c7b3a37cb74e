import { describeDuration } from '../../../../model/duration.js';
import { firstWriteTime, scheduleInFlightTeardown } from './in-flight-data.js';
import { type DeadConnection, closeOnFirstReply } from './dead-connection.js';
import { retransmissionTimeoutAt, latestKeepAliveProbeAt, keepAliveTimeoutAt } from '../../../../model/tcp-timers.js';

/** Teardown by the client's own TCP stack, for a pass-through balancer or one that is itself down. */
export function schedulePassThroughTeardown(connection: DeadConnection): void {
  const { client, peer, later, cause, name } = connection;
  const { place, tcp } = client;
  if (client.writes) {
    scheduleInFlightTeardown(connection, firstWriteTime(connection), {
      limit: retransmissionTimeoutAt(tcp.retries2),
      onTimeout: () => cause(`TCP retransmissions to ${peer.name} time out`, place, 'TCP retransmissions time out'),
      onReset: () => cause(`a retransmission gets a TCP reset from ${peer.name}`, place, 'gets a TCP reset after the host is back'),
    });
    return;
  }
  later(keepAliveTimeoutAt(tcp.keepAlive), () =>
    cause(`${tcp.keepAlive.probes + 1} TCP keepalives from ${name} get no reply`, place, 'its TCP keepalives get no reply'),
  );
  const event = `a TCP keepalive from ${name} (every ${describeDuration(tcp.keepAlive.interval)}) gets a TCP reset from ${peer.name}`;
  const onReset = () => cause(event, place, 'its keepalive gets a TCP reset');
  closeOnFirstReply(connection, (from) => latestKeepAliveProbeAt(tcp.keepAlive, from), onReset);
}
