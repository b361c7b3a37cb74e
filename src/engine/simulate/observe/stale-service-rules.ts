import type { Inventory } from '../../../model/inventory.js';
import type { Cause } from '../../../model/timeline.js';
import type { Mutable } from '../../../model/values.js';
import type { Connections } from '../connections/connections.js';
import type { StaleEpisode } from '../connections/stale-episodes.js';
import type { ImpactState, ImpactLedger } from '../engine/ledger.js';
import { type DnsLookups, evaluateDnsLookups } from '../service/dns-lookups.js';
import { evaluateEndpoints, servicesOf } from '../service/running.js';
import type { RunningService } from '../service/services.js';
import type { PodSet, Workloads } from '../workload/pod-set.js';
import type { StaleWatchClass } from './stale-watch-class.js';
import type { Observer } from './observer.js';

export interface StaleServiceRules {
  readonly observe: Observer;
  readonly recovered: (episode: StaleEpisode, why: Cause) => void;
}

/** What an episode's impacts were last computed from. */
interface Evaluated {
  pods: number;
  causes: number;
  weight: number;
  lookups: DnsLookups | undefined;
}

/** A kube-proxy on a stale watch keeps its old rules, so DNS lookups and Service connections on its node fail as pods move. */
export function watchStaleServiceRules(
  connections: () => Connections,
  of: StaleWatchClass,
  { dns, changes }: Workloads,
  services: readonly RunningService[],
  inventory: () => Inventory,
  ledger: ImpactLedger,
): StaleServiceRules {
  const seen = new Map<StaleEpisode, Evaluated>();
  const reported = new Map<StaleEpisode, Set<RunningService>>();
  const laneOf = (episode: StaleEpisode, { facts }: RunningService) => `${of.keyOf(episode)} ${facts.key}`;

  /** DNS results by endpoint view, which many episodes share. An unchanged result keeps its object identity. */
  const found = new Map<readonly string[], { readonly version: number; readonly inventory: Inventory; readonly lookups: DnsLookups }>();
  function lookupsThrough(set: PodSet, view: readonly string[]): DnsLookups {
    const now = inventory();
    const known = found.get(view);
    if (known?.version === set.version && known.inventory === now) return known.lookups;
    const next = evaluateDnsLookups(set, view, now);
    const lookups = known && isSame(known.lookups, next) ? known.lookups : next;
    found.set(view, { version: set.version, inventory: now, lookups });
    return lookups;
  }

  function lookups(episode: StaleEpisode, last: Evaluated, changed: boolean): void {
    if (!dns) return;
    const behind = lookupsThrough(dns, episode.view.get(dns) ?? NONE);
    if (!changed && last.lookups === behind) return;
    last.lookups = behind;
    ledger.state(
      'dns-resolution',
      of.keyOf(episode),
      behind.fraction > 0
        ? harm(episode, behind.fraction, behind.pinned, [...episode.causes, ...behind.causes], undefined, behind.afterRetries)
        : null,
    );
  }

  function connectionsTo(episode: StaleEpisode, service: RunningService): void {
    const verdict = evaluateEndpoints(service, episode.view);
    const own = reported.get(episode) ?? new Set();
    if (verdict.fraction === 0 && !own.has(service)) return;
    reported.set(episode, own.add(service));
    ledger.state(
      'service-routing-stale',
      laneOf(episode, service),
      verdict.fraction > 0
        ? harm(episode, verdict.fraction, service.facts.udp, [...episode.causes, ...verdict.causes], service.facts.key)
        : null,
    );
  }

  const harm = (
    episode: StaleEpisode,
    fraction: number,
    pinned: boolean,
    causes: readonly Cause[],
    target?: string,
    afterRetries?: DnsLookups['afterRetries'],
  ): ImpactState => {
    const made: Mutable<ImpactState> = {
      class: of.classOf(episode),
      nodes: episode.weight,
      exact: episode.exact,
      fraction,
      pinned,
      causes,
    };
    if (target !== undefined) made.target = target;
    if (afterRetries) made.afterRetries = afterRetries;
    return made;
  };

  return {
    observe() {
      const pods = changes.length;
      for (const episode of connections().episodes()) {
        if (episode.component !== 'kube-proxy') continue;
        let last = seen.get(episode);
        const changed = !last || last.causes !== episode.causes.length || last.weight !== episode.weight;
        if (!changed && last!.pods === pods) continue;
        if (!last) seen.set(episode, (last = { pods, causes: 0, weight: 0, lookups: undefined }));
        const since = last.pods;
        last.pods = pods;
        last.causes = episode.causes.length;
        last.weight = episode.weight;
        if (changed) ledger.state('service-routing-stale', of.keyOf(episode), harm(episode, 0, false, episode.causes));
        lookups(episode, last, changed);
        const concerned = changed ? services : new Set(changes.slice(since).flatMap((set) => servicesOf(services).get(set) ?? []));
        for (const service of concerned) connectionsTo(episode, service);
      }
    },
    recovered(episode, why) {
      for (const service of reported.get(episode) ?? []) ledger.state('service-routing-stale', laneOf(episode, service), null, why);
      reported.delete(episode);
      seen.delete(episode);
    },
  };
}

const NONE: readonly string[] = [];

const isSame = (one: DnsLookups, other: DnsLookups): boolean =>
  one.fraction === other.fraction &&
  one.pinned === other.pinned &&
  one.afterRetries.most === other.afterRetries.most &&
  one.causes.length === other.causes.length &&
  one.causes.every((cause, index) => cause === other.causes[index]);
