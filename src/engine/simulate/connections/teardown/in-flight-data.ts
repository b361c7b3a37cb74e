import type { Cause } from '../../../../model/timeline.js';
import { type DeadConnection, closeOnFirstReply } from './dead-connection.js';
import { nextRetransmissionAt } from '../../../../model/tcp-timers.js';
import { OPTION_PLACEHOLDER } from '../../engine/questions.js';

/** Unacknowledged data closes a connection by a timeout after `limit`, or by a RST from the peer once it is back. */
export interface InFlightData {
  readonly limit: number;
  readonly onTimeout: () => Cause;
  readonly onReset: () => Cause;
}

/**
 * Data is in flight from `wrote` on, which suppresses TCP keepalives. Because of exponential backoff, the first retransmission after the
 * peer returns may come much later, so recovery times are bimodal.
 */
export function scheduleInFlightTeardown(connection: DeadConnection, wrote: number, { limit, onTimeout, onReset }: InFlightData): void {
  connection.later(wrote + limit, onTimeout);
  if (connection.selfHealing) return;
  const nextPacket = (from: number): number | undefined => {
    const sent = from <= wrote ? wrote : wrote + nextRetransmissionAt(from - wrote);
    return sent < wrote + limit ? sent : undefined;
  };
  closeOnFirstReply(connection, nextPacket, onReset);
}

/** The delay until the client's first write after the failure, which is anywhere within its heartbeat interval. */
export function firstWriteTime({ client, choices, key, selfHealing, name }: DeadConnection): number {
  const every = client.writesEvery;
  if (selfHealing) return every;
  return choices.range(
    `write ${client.component} ${every} ${key}`,
    { least: 0, likely: Math.round(every / 2), most: every },
    {
      what: `how soon ${name} writes its next heartbeat after the stop`,
      clause: `${name} writes its next heartbeat ${OPTION_PLACEHOLDER} after the stop`,
    },
    client.place,
  );
}
