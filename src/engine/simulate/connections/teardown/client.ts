import type { DeadConnection } from './dead-connection.js';
import { nextRetransmissionAt } from '../../../../model/tcp-timers.js';
import { delayQuestion } from '../../engine/questions.js';

/** Schedules the client's own detection of a dead connection, which does not depend on the balancer. */
export function scheduleClientTeardown(connection: DeadConnection, checked: boolean): void {
  const { client, later, cause, name } = connection;
  if (checked) healthCheck(connection);
  // The range is not explored, because all of it is within the node monitor grace period.
  const reason = 'after failed heartbeats';
  const closeAll = () => cause(`${name} closes all its API connections ${reason}`, client.place, `closes its connections ${reason}`);
  if (client.closeAll) later(client.closeAll.likely, closeAll);
}

/**
 * Sends a PING after the read-idle time, and closes the connection if it is not answered. A peer that is back in time answers the PING, or
 * a retransmission, with RST.
 */
function healthCheck({ at, client, peer, clock, choices, key, later, cause, name }: DeadConnection): void {
  // Only kube-proxy's timing is explored. A kubelet always recovers within the grace period, and other clients do not route traffic.
  const delay =
    client.component !== 'kube-proxy'
      ? client.healthCheckTime.likely
      : choices.range(
          `health check ${client.version} ${client.healthCheckTime.most} ${key}`,
          client.healthCheckTime,
          delayQuestion(`${name}'s health check detects the stop of ${peer.name}`),
          client.place,
        );
  const limit = client.pingTimeout;
  const sent = delay - limit;
  const rejected = `${name}'s HTTP/2 PING gets a TCP reset from ${peer.name}, which has no record of the connection`;
  const reset = () => (peer.certainlyAnswersAt(clock.now) ? cause(rejected, client.place, 'its HTTP/2 PING gets a TCP reset') : undefined);
  if (peer.certainlyAnswersAt(at + delay)) {
    later(sent, reset);
    for (let again = nextRetransmissionAt(0); again < limit; again = nextRetransmissionAt(again + 1)) later(sent + again, reset);
  }
  const timedOut = `${name}'s HTTP/2 health check times out and closes the connection`;
  later(delay, () => cause(timedOut, client.place, 'its health check detects the dead connection'));
}
