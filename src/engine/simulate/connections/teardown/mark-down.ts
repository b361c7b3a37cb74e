import { describeDuration } from '../../../../model/duration.js';
import type { Cause } from '../../../../model/timeline.js';
import { EVENT_RANK } from '../../engine/clock.js';
import type { Balancer } from '../../balancer/balancers.js';
import { isDirectApiPath } from '../../nodes/population.js';
import type { StaleEpisode } from '../stale-episodes.js';
import type { DeadConnection } from './dead-connection.js';
import { latestKeepAliveProbeAt, nextRetransmissionAt } from '../../../../model/tcp-timers.js';

/** The rule about a balancer that keeps connections to a dead member. */
export const KEEPS_CONNECTIONS_RULE = 'balancer/keeps-dead-connections';

function describeSetting({ traits: { closes, closesInUi } }: Balancer): string {
  if (!closesInUi) return '';
  const isDefault = closes.value === undefined && closes.default === false;
  return `: ${closesInUi.name} is ${closesInUi.keeps}${isDefault ? ' by default' : ''}`;
}

export const keepsAtMarkDown = (at: number, balancer: Balancer, host: string): Cause => ({
  at,
  event: `${balancer.name} marks ${host} down but keeps client connections open${describeSetting(balancer)}`,
  // An undescribed balancer has no source location of its own, so the label names it.
  label: `${isDirectApiPath(balancer.name) ? `${balancer.name} ` : ''}keeps client connections open`,
  place: balancer.placeOf(balancer.traits.closes.field),
  hazard: KEEPS_CONNECTIONS_RULE,
});

/** The cause for a mark-down that does not affect the old process's connections. */
export const keptByOldProcess = (at: number, balancer: Balancer, host: string): Cause => ({
  at,
  event: `${balancer.name}'s new process marks ${host} down; the old process keeps the connections from before the reload and runs no health checks`,
  label: 'applies only to new connections: the old process keeps existing ones',
  place: balancer.placeOf(balancer.traits.closes.field),
});

/** Closes a connection at mark-down, either directly or by dropping its flow, which the client's next packet reveals. */
export function closeAtMarkDown(episode: StaleEpisode, connection: DeadConnection, end: (cause: Cause) => void): void {
  const { balancer, clock, cause } = connection;
  const { closing, closingDelay, closes } = balancer.traits;
  const place = balancer.placeOf(closes.field);
  const marks = `${balancer.name} marks ${episode.backend} down`;
  if (closing === 'next-packet')
    return closeUntrackedFlow(episode, connection, clock.now + closingDelay, (found) =>
      end(
        cause(`${marks} and silently drops its connections; ${found}`, place, 'silently drops connections when the member is marked down'),
      ),
    );
  const close = () =>
    end(
      cause(
        `${marks} and closes its connections${closingDelay > 0 ? ` ${describeDuration(closingDelay)} later` : ''}`,
        place,
        'closes connections when the member is marked down',
      ),
    );
  if (closingDelay === 0) return close();
  clock.schedule(clock.now + closingDelay, EVENT_RANK.network, () => episode.open && close());
}

/** Closes a connection whose flow entry was deleted at `time`: the client's next packet gets a RST. */
export function closeUntrackedFlow(
  episode: StaleEpisode,
  { balancer, client, clock, name }: DeadConnection,
  time: number,
  end: (found: string) => void,
): void {
  const since = time - episode.at;
  const { writes, writesEvery, tcp } = client;
  const next = writes ? writesEvery + nextRetransmissionAt(Math.max(0, since - writesEvery)) : latestKeepAliveProbeAt(tcp.keepAlive, since);
  clock.schedule(episode.at + next, EVENT_RANK.network, () => episode.open && end(describeReset(name, balancer)));
}

const describeReset = (name: string, { traits }: Balancer): string =>
  traits.forwardsUnmatched
    ? `the next packet from ${name} goes to another member, which replies with a TCP reset`
    : `the next packet from ${name} gets a TCP reset`;
