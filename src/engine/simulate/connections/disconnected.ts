import type { Cause } from '../../../model/timeline.js';
import type { ClientClass } from './client-classes.js';
import type { Balancer } from '../balancer/balancers.js';
import type { ClientTraits } from './clients/traits.js';
import type { Clock } from '../engine/clock.js';
import { beginDisconnectedEpisode, noBackendCause } from './begin-episode.js';
import type { StaleEpisode } from './stale-episodes.js';
import type { Flows } from './flows.js';
import type { Rotation } from '../balancer/rotation.js';
import type { EndpointsView } from '../service/services.js';
import { countDetached, type DetachedClients } from './detached-clients.js';

/** How some clients lost their connection. */
export interface Disconnection {
  /** Undefined if the balancer itself failed. */
  readonly backend: string | undefined;
  readonly step: string;
  readonly since: number;
  readonly why: Cause;
}

/** Clients whose balancer has no available member. They miss updates and heartbeats until they can reconnect. */
export interface DisconnectedClients {
  /** Continues an episode whose clients have detected the dead connection but cannot reconnect. */
  readonly continueEpisode: (episode: StaleEpisode, left: DetachedClients, why: Cause) => void;
  /** Starts episodes for clients that lost a working connection and cannot reconnect. */
  readonly begin: (left: DetachedClients, from: Disconnection) => void;
  /** The episodes whose clients can now reconnect. */
  readonly reconnectable: () => readonly StaleEpisode[];
  /** The open episodes that have an effect. While no API server is serving, there are no updates to miss. */
  readonly effectiveEpisodes: () => readonly StaleEpisode[];
}

interface Dependencies {
  readonly flows: Flows;
  readonly rotation: Rotation;
  readonly clock: Clock;
  readonly episodes: StaleEpisode[];
  readonly serversBehind: (path: string) => number;
  readonly classify: (taken: DetachedClients) => readonly ClientClass[];
  readonly isExact: (taken: DetachedClients) => boolean;
  readonly view: () => EndpointsView;
  readonly serves: () => boolean;
  readonly begun: (episode: StaleEpisode) => void;
  /** Called when an episode stays open but has no effect for now. */
  readonly suspended: (episode: StaleEpisode, why: Cause) => void;
}

export function createDisconnectedClients(dependencies: Dependencies): DisconnectedClients {
  const { flows, rotation, clock, episodes, serversBehind, classify, isExact, view, serves, begun, suspended } = dependencies;
  /** Disconnected clients miss nothing if no API server is serving, or if the balancer is about to mark one up. */
  const isHarmless = ({ disconnected, balancer }: StaleEpisode): boolean =>
    disconnected && (!serves() || rotation.named(balancer)?.isRecovering() === true);

  const lost = () => episodes.filter(({ disconnected }) => disconnected);
  /** False throughout most scenarios, which keeps `effectiveEpisodes` cheap. */
  let everDisconnected = false;

  /** The existing episode for the same clients, backend and step. */
  const matchingEpisode = (client: ClientTraits, balancer: Balancer, backend: string, step: string): StaleEpisode | undefined =>
    episodes.find(
      (one) => one.disconnected && one.client === client && one.balancer === balancer.name && one.backend === backend && one.step === step,
    );

  return {
    continueEpisode(episode, left, why) {
      flows.addDead(left, episode);
      if (episode.disconnected) return;
      episode.disconnected = everDisconnected = true;
      const balancer = rotation.named(episode.balancer);
      if (balancer) episode.causes.push(why, noBackendCause(clock.now, balancer, episode.client));
      if (isHarmless(episode)) suspended(episode, why);
    },
    begin(left, from) {
      for (const { balancer, client, clients } of classify(left)) {
        if (!balancer) {
          flows.wait(clients);
          continue;
        }
        const weight = countDetached(clients);
        const backend = from.backend ?? balancer.name;
        const there = matchingEpisode(client, balancer, backend, from.step);
        const episode =
          there ??
          beginDisconnectedEpisode(
            client,
            balancer,
            { ...from, backend },
            { at: clock.now, view: view() },
            { weight, exact: isExact(clients) },
          );
        flows.addDead(clients, episode);
        if (there) there.weight += weight;
        else {
          everDisconnected = true;
          episodes.push(episode);
          begun(episode);
        }
      }
    },
    reconnectable: () => lost().filter(({ balancer }) => serversBehind(balancer) > 0),
    effectiveEpisodes: () =>
      everDisconnected && episodes.some(({ disconnected }) => disconnected) ? episodes.filter((one) => !isHarmless(one)) : episodes,
  };
}
