import type { Cause } from '../../../model/timeline.js';
import type { NodeClass } from '../nodes/population.js';
import type { Clock } from '../engine/clock.js';
import type { Connections, ClientSelection } from '../connections/connections.js';
import type { StaleEpisode } from '../connections/stale-episodes.js';
import type { TaintingMode } from '../nodes/eviction-policy.js';
import type { ImpactInterval, ImpactLedger } from '../engine/ledger.js';
import { NODE_MONITOR_PERIOD, NODE_STATUS_UPDATE_PERIOD } from '../engine/timing.js';
import type { Lifecycle } from '../nodes/lifecycle-controller.js';
import type { StaleWatchClass } from './stale-watch-class.js';
import type { Observer } from './observer.js';
import { possibleImpact } from '../engine/exposures.js';
import { resumptionDelay, mayKeepConnection } from '../connections/teardown/resumption.js';
import type { ClientTraits } from '../connections/clients/traits.js';
import { sumOf } from '../../../model/collections.js';
import { nextRetransmissionAt } from '../../../model/tcp-timers.js';

/** The impacts of kubelets on a dead connection. */
export interface StaleKubelets {
  readonly observe: Observer;
  readonly onStale: (episode: StaleEpisode) => void;
  readonly recovered: (episode: StaleEpisode, why: Cause) => void;
  /** Nodes that may be NotReady, though the simulation cannot confirm it. */
  readonly exposures: readonly ImpactInterval[];
  /** Reports kubelets whose own link is down for a number of milliseconds. */
  readonly cutOff: (selection: ClientSelection, cause: Cause, duration: number, kubeletOf: (nodeClass: NodeClass) => ClientTraits) => void;
  /** Reports restarted kubelets. An exposure to a broken connection ends once all kubelets have restarted since it began. */
  readonly restarted: (selection: ClientSelection, cause: Cause) => void;
}

const poolCause = (client: ClientTraits, at: number): Cause => ({
  at,
  code: 'connection-pool',
  event: `kubelet ${client.version ?? 'of unknown version'} may keep the broken connection in its pool until it is restarted (kubernetes#87615)`,
  label: 'may keep using the closed connection',
  place: client.place,
  hazard: 'kubelet/dead-connection-pool',
});

const NO_EPISODES: readonly StaleEpisode[] = [];

/** Without heartbeats, nodes become NotReady after the grace period, and their pods are evicted after the default toleration. */
export function watchStaleKubelets(
  connections: () => Connections,
  of: StaleWatchClass,
  clock: Clock,
  ledger: ImpactLedger,
  lifecycle: Lifecycle,
  classes: readonly NodeClass[],
): StaleKubelets {
  const { grace, toleration } = lifecycle;
  const exposures: ImpactInterval[] = [];
  const restarts = trackRestarts(classes);
  /** The exposures that only a restart ends, oldest first. */
  const open: { readonly index: number; readonly haveAllRestarted: () => boolean }[] = [];
  const tainted = new Map<StaleEpisode, number>();
  const nodesOf = (episode: StaleEpisode) => ({ class: of.classOf(episode), nodes: episode.weight, exact: episode.exact });

  function taint(episode: StaleEpisode, mode: TaintingMode): void {
    if (mode === 'cancelled') tainted.delete(episode);
    if (mode !== 'evicting' || tainted.has(episode)) return;
    tainted.set(episode, clock.now);
    clock.wake(clock.now + toleration);
  }

  return {
    exposures,
    observe() {
      // While the controller cannot write, nothing changes.
      if (lifecycle.from() === undefined) return;
      const episodes = connections().episodes();
      const isLate = ({ component, at }: StaleEpisode) => component === 'kubelet' && clock.now - at >= grace;
      const late = episodes.some(isLate)
        ? episodes.filter((one) => isLate(one) && clock.now - lifecycle.since(one.at) >= grace)
        : NO_EPISODES;
      if (late.length === 0) return;
      const mode = lifecycle.state();
      for (const episode of late) {
        const impact = { class: of.classOf(episode), nodes: episode.weight, exact: episode.exact, causes: episode.causes };
        ledger.state('node-not-ready', of.keyOf(episode), impact);
        taint(episode, mode);
        const since = tainted.get(episode);
        const evicted = since !== undefined && clock.now - since >= toleration && clock.now - lifecycle.since(since) >= toleration;
        ledger.state('pod-eviction', of.keyOf(episode), evicted ? impact : null);
      }
    },
    onStale(episode) {
      if (episode.component !== 'kubelet') return;
      clock.wake(episode.at + grace);
      const { client } = episode;
      // A connection that was closed cleanly does not stay in the pool.
      if (episode.disconnected) return;
      // A deleted connection gets a reset sooner or later. The rule on this defect judges both, by `stop.connectionsDeleted`.
      if (episode.isDeletion) return;
      if (!mayKeepConnection(client, resumptionDelay(episode) ?? Infinity)) return;
      open.push({ index: exposures.length, haveAllRestarted: restarts.checkpoint() });
      exposures.push(
        possibleImpact({
          kind: 'node-not-ready',
          key: `pool ${of.keyOf(episode)}`,
          ...nodesOf(episode),
          from: episode.at + grace,
          fraction: 1 / Math.max(1, episode.weight),
          causes: [...episode.causes, poolCause(client, episode.at)],
        }),
      );
    },
    cutOff(selection, cause, duration, kubeletOf) {
      const countOf = ({ id, host }: NodeClass): number =>
        host === undefined ? (selection.classes.get(id) ?? 0) : Number(selection.hosts.has(host));
      const exposed = classes.filter((one) => countOf(one) > 0 && mayKeepConnection(kubeletOf(one), nextRetransmissionAt(duration)));
      if (!exposed[0]) return;
      const nodes = sumOf(exposed, countOf);
      const causes = [cause, poolCause(kubeletOf(exposed[0]), cause.at)];
      open.push({ index: exposures.length, haveAllRestarted: restarts.checkpoint(selection) });
      exposures.push(
        possibleImpact({ kind: 'node-not-ready', key: `pool cut ${cause.at}`, nodes, from: cause.at + grace, fraction: 1 / nodes, causes }),
      );
    },
    recovered(episode, why) {
      const missing = clock.now - episode.at;
      if (episode.component !== 'kubelet' || missing > grace || missing < grace - NODE_MONITOR_PERIOD) return;
      // A controller that has restarted since then counts the grace period anew.
      if ((lifecycle.from() ?? Infinity) > episode.at) return;
      // The health check and the grace period both count from the last heartbeat, which is why 1.32 lengthened the latter
      // (kubernetes#121793, #126287). A kubelet that recovers at the very end was NotReady, as measured on 1.23 to 1.34 with a period of
      // 40 s. One that recovers slightly earlier may have been.
      exposures.push(
        possibleImpact({
          kind: 'node-not-ready',
          key: `late ${of.keyOf(episode)}`,
          ...nodesOf(episode),
          from: episode.at + grace - NODE_MONITOR_PERIOD,
          to: clock.now + NODE_STATUS_UPDATE_PERIOD,
          exposure: missing < grace,
          causes: [...episode.causes, why],
          endedBy: 'the kubelets send their next status update',
        }),
      );
    },
    restarted(selection, cause) {
      restarts.record(selection);
      while (open[0]?.haveAllRestarted()) {
        const { index } = open.shift()!;
        const exposure = exposures[index]!;
        exposures[index] = { ...exposure, to: clock.now, endedBy: cause.event, causes: [...exposure.causes, cause] };
      }
    },
  };
}

/** Counts kubelet restarts. `checkpoint` returns a test for whether every kubelet, or every selected one, has restarted since that call. */
function trackRestarts(classes: readonly NodeClass[]) {
  let sequence = 0;
  const lastRestart = new Map<string, number>(classes.flatMap(({ host }) => (host === undefined ? [] : [[host, 0] as const])));
  const counts = new Map<string, number>();
  const groups = classes.filter(({ host, count }) => host === undefined && count > 0);
  return {
    record(selection: ClientSelection): void {
      sequence++;
      for (const host of selection.hosts) if (lastRestart.has(host)) lastRestart.set(host, sequence);
      for (const [id, count] of selection.classes) counts.set(id, (counts.get(id) ?? 0) + count);
    },
    checkpoint(only?: ClientSelection): () => boolean {
      const [start, before] = [sequence, new Map(counts)];
      return () => {
        for (const [host, last] of lastRestart) if (last <= start && (only?.hosts.has(host) ?? true)) return false;
        return groups.every(
          ({ id, count }) => (counts.get(id) ?? 0) - (before.get(id) ?? 0) >= (only ? (only.classes.get(id) ?? 0) : count),
        );
      };
    },
  };
}
