import type { Host } from '../nodes/population.js';
import { createHostRanking, type HostRanking } from './host-ranking.js';
import type { CordonsAndTaints } from './state/cordons-and-taints.js';
import type { FreeResources } from './types.js';

/** The hosts that some pods are confined to throughout a run, such as a node pool. Equal keys mean the same hosts. */
export interface HostPool {
  readonly key: () => string;
  readonly includes: (host: Host) => boolean;
}

type Penalty = (host: string, toBeat: number) => number;

/** Of the running, uncordoned hosts with the lowest penalty, the one with the most free resources. See `HostRanking.best`. */
export interface LeastAllocated {
  /** `penaltyOf` must reject the hosts outside the pool. */
  readonly inPool: (penaltyOf: Penalty, pool: HostPool) => string | undefined;
  readonly among: (penaltyOf: Penalty, hosts: readonly string[]) => string | undefined;
}

/** The project's own limits: a pool gets its own ranking once a search has visited this many hosts. Each ranking slows down every move. */
const LONG_SEARCH = 200;
const MOST_RANKINGS = 32;

interface PoolRanking {
  readonly ranking: HostRanking;
  readonly members: readonly boolean[];
}

/** Keeps the hosts ranked by free resources, so that scheduling a pod does not visit every node. */
export function rankLeastAllocated(all: readonly Host[], cordonsAndTaints: CordonsAndTaints, freeResources: FreeResources): LeastAllocated {
  const names = all.map(({ name }) => name);
  const indexes = new Map(names.map((name, index) => [name, index]));
  const free = names.map((name) => freeResources.of(name));
  const everywhere: PoolRanking = { ranking: createHostRanking(names.length), members: names.map(() => true) };
  const rankings = [everywhere];
  const byPool = new Map<string, PoolRanking>();
  /** Hosts leave the rankings when a search finds them unschedulable, and return after a cordon or a machine has changed. */
  const unranked = new Set(names.keys());
  let checkedVersion = -1;

  const isSchedulable = (index: number): boolean => cordonsAndTaints.isSchedulable(names[index]!);

  function rank(index: number, within: readonly PoolRanking[] = rankings): void {
    const score = unranked.has(index) ? undefined : (free[index]?.share ?? 0);
    for (const { ranking, members } of within) if (members[index]) ranking.update(index, score);
  }

  function restoreSchedulable(): void {
    if (checkedVersion === cordonsAndTaints.version()) return;
    checkedVersion = cordonsAndTaints.version();
    for (const index of [...unranked].filter(isSchedulable)) {
      unranked.delete(index);
      rank(index);
    }
  }

  function rankingOf({ includes }: HostPool): PoolRanking {
    const members = all.map(includes);
    const same = rankings.find((other) => other.members.every((isMember, index) => isMember === members[index]));
    if (same || rankings.length >= MOST_RANKINGS) return same ?? everywhere;
    const own = { ranking: createHostRanking(names.length), members };
    for (const index of names.keys()) rank(index, [own]);
    rankings.push(own);
    return own;
  }

  freeResources.whenChanged((host) => rank(indexes.get(host)!));
  return {
    among(penaltyOf, hosts) {
      const feasible = hosts
        .filter((host) => isSchedulable(indexes.get(host)!))
        .map((host) => ({ host, penalty: penaltyOf(host, Number.POSITIVE_INFINITY), share: freeResources.of(host)?.share ?? 0 }))
        .filter(({ penalty }) => Number.isFinite(penalty));
      return feasible.sort((a, b) => a.penalty - b.penalty || b.share - a.share)[0]?.host;
    },
    inPool(penaltyOf, pool) {
      restoreSchedulable();
      const known = byPool.size === 0 ? undefined : byPool.get(pool.key());
      const { ranking } = known ?? everywhere;
      const unschedulable: number[] = [];
      let visited = 0;
      const rate = (index: number, toBeat: number): number => {
        if (isSchedulable(index)) {
          visited++;
          return penaltyOf(names[index]!, toBeat);
        }
        unschedulable.push(index);
        return Number.POSITIVE_INFINITY;
      };
      // Hosts with a penalty only need to be filtered if no leading host is without one.
      const best = ranking.leading((index) => rate(index, 0) === 0) ?? ranking.best(rate);
      for (const index of unschedulable) {
        unranked.add(index);
        rank(index);
      }
      if (!known && visited >= LONG_SEARCH) byPool.set(pool.key(), rankingOf(pool));
      return best === undefined ? undefined : names[best];
    },
  };
}
