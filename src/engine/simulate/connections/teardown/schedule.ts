import { describeDuration } from '../../../../model/duration.js';
import { latestKeepAliveProbeAt } from '../../../../model/tcp-timers.js';
import { resolveSetting } from '../../balancer/settings.js';
import type { ScenarioChoices } from '../../engine/choices.js';
import type { ClientTraits } from '../clients/traits.js';
import type { Clock } from '../../engine/clock.js';
import type { StaleEpisode } from '../stale-episodes.js';
import type { Balancer } from '../../balancer/balancers.js';
import { scheduleClientTeardown } from './client.js';
import { type DeadConnection, idleExpiry, type Peer } from './dead-connection.js';
import { schedulePassThroughTeardown } from './pass-through.js';
import { scheduleProxyTeardown } from './proxy.js';
import { resumptionDelay, scheduleResumption } from './resumption.js';
import { silentPeer } from './peer.js';

/**
 * The balancer's idle timeout. Client writes reset it even if the member is dead, but keepalives may not. If the connection expires
 * silently, the client's next keepalive gets a RST, unless the balancer drops that too.
 */
function scheduleIdleTeardown(connection: DeadConnection): void {
  const { client, balancer, choices, later, cause, name } = connection;
  const { idle: setting, keepAlivesRefreshIdle, notifiesClientOnIdleTimeout, forwardsUnmatched, dropsUnmatched } = balancer.traits;
  const time = setting.value ?? setting.default;
  if (typeof time !== 'number' || client.writes) return;
  if (client.tcp.keepAlive.idle < time && resolveSetting(choices, balancer, keepAlivesRefreshIdle, [true, false], ['yes', 'no'])) return;
  const place = balancer.placeOf(setting.field);
  const ends = `${balancer.name} drops the connection after ${describeDuration(time)} of inactivity`;
  const expiry = idleExpiry(connection, time);
  if (notifiesClientOnIdleTimeout)
    return later(expiry, () => cause(ends, place, `drops the connection after ${describeDuration(time)} of inactivity`));
  if (dropsUnmatched) return;
  later(latestKeepAliveProbeAt(client.tcp.keepAlive, expiry), () =>
    cause(
      `${ends} without notifying the client; the next keepalive from ${name} gets a TCP reset${forwardsUnmatched ? ' from a member that has no record of it' : ''}`,
      place,
      `silently drops the connection after ${describeDuration(time)} of inactivity`,
    ),
  );
}

/** Schedules every event that may end an episode. The first one wins. `direct`: the client's packets reach the peer in any case. */
export function scheduleTeardown(
  episode: StaleEpisode,
  balancer: Balancer,
  { peer, key, direct }: { readonly peer: Peer; readonly key: string; readonly direct: boolean },
  clock: Clock,
  choices: ScenarioChoices,
  later: DeadConnection['later'],
): DeadConnection {
  const { client } = episode;
  // The version of a network agent is that of its client-go.
  const isNetworkAgent = isAgent(client);
  const name = `${client.name}${client.version ? ` ${isNetworkAgent ? `(client-go ${client.version})` : client.version}` : ''}`;
  const checked = client.healthCheck ?? healthCheckUnknown(choices, client);
  if (!checked && !client.writes) {
    const consequence =
      episode.component === 'kube-proxy' ? 'misses endpoint updates and keeps routing to old pod IPs' : 'cannot detect the dead connection';
    episode.causes.push({
      at: clock.now,
      code: client.checkOff ? 'health-check-off' : 'no-health-check',
      event:
        client.healthCheck === undefined
          ? `${name} (version unknown) is assumed to have no HTTP/2 health check, so it ${consequence}`
          : client.checkOff
            ? `${name} has its HTTP/2 health check disabled (HTTP2_READ_IDLE_TIMEOUT_SECONDS or DISABLE_HTTP2), so it ${consequence}`
            : `${name} has no HTTP/2 health check, so it ${consequence}`,
      label:
        client.healthCheck === undefined
          ? 'may not detect the dead connection: version unknown'
          : client.checkOff
            ? 'cannot detect the dead connection: health check disabled'
            : 'cannot detect the dead connection',
      place: client.place,
      ...(episode.component === 'kube-proxy' && { hazard: 'kube-proxy/dead-watch' }),
    });
  }
  const resumesAfter = direct ? undefined : resumptionDelay(episode);
  const connection: DeadConnection = {
    at: episode.at,
    client,
    balancer,
    peer: resumesAfter === undefined ? peer : silentPeer(peer.name),
    clock,
    choices,
    key,
    selfHealing: checked || client.closeAll !== undefined,
    pingsAfter: checked ? client.healthCheckTime.most - client.pingTimeout : undefined,
    serverSideDropped: () => episode.serverSideDropped,
    later,
    cause: (event, place, label) => ({ at: clock.now, event, place, label }),
    name,
  };
  if (resumesAfter !== undefined) scheduleResumption(connection, resumesAfter);
  scheduleClientTeardown(connection, checked);
  if (direct || balancer.traits.passThrough) schedulePassThroughTeardown(connection);
  else scheduleProxyTeardown(connection);
  if (!direct) scheduleIdleTeardown(connection);
  return connection;
}

/** Whether a network agent replaces kube-proxy. */
const isAgent = ({ component, name }: ClientTraits): boolean => component === 'kube-proxy' && name !== 'kube-proxy';

/** Explores whether a client of unknown version has the health check. Unless `checkAssumed` is set, the likely scenario has none. */
function healthCheckUnknown(choices: ScenarioChoices, client: ClientTraits): boolean {
  if (isAgent(client))
    return (
      choices.pick({
        key: 'agent version',
        kind: 'fact',
        options: ['it does not', 'it does, with client-go 0.18.18, 0.19.5, 0.20.0 or later'],
        likely: client.checkAssumed ? 1 : 0,
        what: 'whether the network agent that replaces kube-proxy detects a dead connection',
        clauses: [
          'the network agent that replaces kube-proxy does not detect a dead connection',
          'the network agent that replaces kube-proxy detects a dead connection',
        ],
        place: client.place,
        collect: 'kubectl get daemonsets -A -o wide',
      }) === 1
    );
  const index = choices.fact({
    key: `${client.component} version`,
    options: ['older than 1.18.18 or 1.19.5', '1.20 or later, 1.19.5 or 1.18.18'],
    what: `${client.component}'s version`,
    place: client.place,
    collect:
      client.component === 'kube-proxy'
        ? "kubectl -n kube-system get daemonset kube-proxy -o jsonpath='{..image}'"
        : 'kubectl get nodes -o json',
  });
  return index === 1;
}
