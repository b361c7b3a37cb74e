import type { Cause } from '../../../model/timeline.js';
import type { ScenarioChoices } from '../engine/choices.js';
import type { ClientTraits } from './clients/traits.js';
import { type Clock, NO_EFFECT, EVENT_RANK } from '../engine/clock.js';
import type { DeadConnection, Peer } from './teardown/dead-connection.js';
import { scheduleTeardown } from './teardown/schedule.js';
import { createDisconnectedClients } from './disconnected.js';
import { createClientClassifier } from './client-classes.js';
import { removeInPlace } from '../engine/lists.js';
import type { StaleEpisode, FailureDetection } from './stale-episodes.js';
import type { Flows } from './flows.js';
import type { Machines, HostStop } from '../nodes/machines.js';
import { createReconnects } from './reconnect.js';
import type { Reloads } from '../balancer/reloads.js';
import type { Balancer } from '../balancer/balancers.js';
import type { Rotation } from '../balancer/rotation.js';
import { countDetached, type DetachedClients } from './detached-clients.js';
import type { ConnectionListener } from './connections.js';
import { beginEpisode } from './begin-episode.js';

export type EpisodeTracker = ReturnType<typeof trackEpisodes>;

/** Keeps the open episodes, from the failure of a connection until its clients have reconnected. */
export function trackEpisodes(
  flows: Flows,
  reloads: Reloads,
  rotation: Rotation,
  machines: Machines,
  clock: Clock,
  choices: ScenarioChoices,
  listener: ConnectionListener,
) {
  const episodes: StaleEpisode[] = [];
  const deadConnections = new Map<StaleEpisode, DeadConnection>();
  const detections: FailureDetection[] = [];

  const { reconnect, serversBehind } = createReconnects(flows, reloads, rotation, machines, clock, episodes, recover);

  function reportMoved({ slots, weights }: DetachedClients, backend: string): void {
    for (let at = 0; at < slots.length; at++) {
      const { component, nodeClass, path } = flows.groupOf(slots[at]!);
      // The listener only counts kubelets.
      if (component === 'kubelet') listener.moved(listener.clientOf(nodeClass, component), weights[at]!, path, backend);
    }
  }

  /** The clients of an episode detect the failure and reconnect. `redispatched`: the balancer has already chosen a live member. */
  function recover(episode: StaleEpisode, why: Cause, redispatched = false): void {
    if (!episode.open) return;
    deadConnections.delete(episode);
    if (!episode.disconnected)
      detections.push({ component: episode.component, backend: episode.backend, from: episode.at, to: clock.now, why: why.event });
    const freed = flows.takeDead(episode);
    const left = reconnect(freed, redispatched ? undefined : { episode, why });
    if (left.slots.length > 0) return disconnected.continueEpisode(episode, left, why);
    episode.open = false;
    removeInPlace(episodes, episode);
    reportMoved(freed, episode.backend);
    listener.recovered(episode, why);
  }

  /** Schedules the recovery of an episode relative to `from`. It happens if the episode is still open and `why` returns a cause. */
  const laterFrom = (episode: StaleEpisode, from: number) => (delay: number, why: () => Cause | undefined) =>
    clock.schedule(from + delay, EVENT_RANK.network, () => {
      if (!episode.open) return NO_EFFECT;
      const cause = why();
      if (cause) recover(episode, cause);
      return undefined;
    });

  const classifier = createClientClassifier(rotation, reloads, listener.clientOf, flows.groupOf);

  /** The node count is exact, even with an estimated distribution, if it includes every client of its groups. */
  const isExact = ({ slots }: DetachedClients) =>
    slots.every((slot) => {
      const group = flows.groupOf(slot);
      return !group.guessed || flows.isEmpty(group);
    });
  const disconnected = createDisconnectedClients({
    flows,
    rotation,
    clock,
    episodes,
    serversBehind,
    classify: classifier.classify,
    isExact,
    view: listener.view,
    serves: listener.serves,
    begun: listener.becameStale,
    suspended: listener.recovered,
  });

  /** Starts an episode for clients whose connection has died silently, and schedules its teardown. */
  function beginStale(
    balancer: Balancer,
    client: ClientTraits,
    backend: string,
    broken: DetachedClients,
    stop: HostStop,
    peer: Peer,
    key: string,
    direct = false,
  ): void {
    const size = { weight: countDetached(broken), exact: isExact(broken) };
    const episode = beginEpisode(client, balancer, backend, stop, { at: clock.now, view: listener.view() }, size);
    episodes.push(episode);
    flows.addDead(broken, episode);
    deadConnections.set(
      episode,
      scheduleTeardown(episode, balancer, { peer, key, direct }, clock, choices, laterFrom(episode, episode.at)),
    );
    listener.becameStale(episode);
  }

  return { episodes, deadConnections, detections, classifier, disconnected, reconnect, recover, laterFrom, beginStale, reportMoved };
}
