/** Random clusters and plans, apart from how they are written. */
import { randomIntegers } from '../../property.js';

export const SERVERS = ['master-1', 'master-2', 'master-3'];

export function choicesOf(seed) {
  const below = randomIntegers(seed);
  const pick = (values) => values[below(values.length)];
  const some = (values, count) => {
    const left = [...values];
    return Array.from({ length: count }, () => left.splice(below(left.length), 1)[0]);
  };
  return { below, pick, some };
}

export function randomCluster({ below, pick, some }) {
  const workers = Array.from({ length: 3 + below(3) }, (_, index) => `worker-${index + 1}`);
  return {
    version: pick(['v1.18.6', 'v1.34.0', 'v1.34.0']),
    workers,
    closesSessions: pick([true, false]),
    dns: some(pick([SERVERS, workers, workers]), 2),
    apps: ['web', 'api', 'cart'].slice(below(3)).map((name) => ({
      name,
      nodes: Array.from({ length: 1 + below(3) }, () => pick(workers)),
      maxUnavailable: pick([undefined, undefined, undefined, 1, 1, 0]),
    })),
  };
}

/** Rounds of nodes that go down together. */
export function randomRounds({ below, pick, some }, { workers }) {
  return Array.from({ length: 1 + below(2) }, () => ({
    nodes: some(pick([SERVERS, workers, workers]), pick([1, 1, 2])),
    ...pick([{ drains: true, reboots: true }, { drains: true }, { reboots: true }]),
  }));
}
