/** Hosts, by their index, ordered by a score that changes as pods move. Equal scores rank by index. */
export interface HostRanking {
  /** `undefined` takes the host out of the ranking. */
  readonly update: (host: number, score: number | undefined) => void;
  /**
   * The best-ranked host of those with the lowest penalty; an infinite penalty rejects a host. The search ends early when a highly ranked
   * host has penalty 0, or after `SCORED_HOSTS` feasible ones. `toBeat` is the lowest penalty so far, so that the callback can skip
   * expensive checks above it.
   */
  readonly best: (penaltyOf: (host: number, toBeat: number) => number) => number | undefined;
  /** The best-ranked host that `accepts`, if it is among the first `LEADING_HOSTS`. They are tried in order. */
  readonly leading: (accepts: (host: number) => boolean) => number | undefined;
}

/** The project's own limit. With three zones, one of the first few hosts usually has no penalty. */
const LEADING_HOSTS = 12;

/** kube-scheduler also scores only part of a large cluster (`pkg/scheduler/schedule_one.go`, minFeasibleNodesToFind). */
const SCORED_HOSTS = 100;

const ABSENT = Number.NEGATIVE_INFINITY;

/** A tournament tree: each inner node holds the best host below it, so an update takes logarithmic time. It starts empty. */
export function createHostRanking(count: number): HostRanking {
  const leaves = 2 ** Math.ceil(Math.log2(Math.max(1, count)));
  const scores = new Float64Array(leaves).fill(ABSENT);
  const winners = new Int32Array(2 * leaves);
  for (let node = 2 * leaves - 1; node > 0; node--) winners[node] = node >= leaves ? node - leaves : winners[2 * node]!;
  const outranks = (host: number, other: number): boolean =>
    scores[host]! > scores[other]! || (scores[host] === scores[other] && host < other);

  return {
    update(host, score) {
      scores[host] = score ?? ABSENT;
      for (let node = (leaves + host) >> 1; node > 0; node >>= 1) {
        const left = winners[2 * node]!;
        const right = winners[2 * node + 1]!;
        winners[node] = outranks(right, left) ? right : left;
      }
    },
    leading(accepts) {
      const subtrees = [1];
      for (let tried = 0; tried < LEADING_HOSTS && subtrees.length > 0; tried++) {
        let top = 0;
        for (let index = 1; index < subtrees.length; index++)
          if (outranks(winners[subtrees[index]!]!, winners[subtrees[top]!]!)) top = index;
        const root = subtrees[top]!;
        const host = winners[root]!;
        if (scores[host] === ABSENT) break;
        if (accepts(host)) return host;
        subtrees[top] = subtrees.at(-1)!;
        subtrees.pop();
        for (let node = leaves + host; node > root; node >>= 1) subtrees.push(node ^ 1);
      }
      return undefined;
    },
    best(penaltyOf) {
      let best: number | undefined;
      let lowest = Number.POSITIVE_INFINITY;
      let scored = 0;
      const subtrees = [1];
      for (let root = subtrees.pop(); root !== undefined && scored < SCORED_HOSTS; root = subtrees.pop()) {
        const host = winners[root]!;
        if (scores[host] === ABSENT || (lowest === 0 && !outranks(host, best!))) continue;
        const penalty = penaltyOf(host, lowest);
        if (Number.isFinite(penalty)) scored++;
        if (penalty < lowest || (penalty === lowest && best !== undefined && outranks(host, best))) {
          best = host;
          lowest = penalty;
        }
        // The rest of this subtree hangs off the path from its winner to its root.
        if (penalty > 0) for (let node = leaves + host; node > root; node >>= 1) subtrees.push(node ^ 1);
      }
      return best;
    },
  };
}
