/** The seeded stores and stateless workloads, as parameters. */
import { randomOf } from '../../differential/generate.js';
import type { Workload } from '../workloads.js';

const STANDARD_PORTS = { Redis: 6379, PostgreSQL: 5432 };
const VOLUMES = ['no volume', 'emptyDir', 'claim'] as const;
const SIGNS = ['port', 'variables', 'command', 'probe'] as const;
const SURGES = { drains: 2, perDrain: 12, controlsPerDrain: 2 };

export interface Store {
  readonly name: string;
  readonly software: keyof typeof STANDARD_PORTS;
  readonly volume: (typeof VOLUMES)[number];
  /** The parts of the manifest that show the software: at least one. */
  readonly signs: readonly (typeof SIGNS)[number][];
  readonly port: number;
  readonly password: string;
}

/** Each software with each kind of volume. */
export function storesOf(seed: number): Store[] {
  const { pick, chance } = randomOf(seed);
  const pairs = (['Redis', 'PostgreSQL'] as const).flatMap((software) => VOLUMES.map((volume) => ({ software, volume })));
  return pairs.map((pair, index) => {
    const certain = pick(SIGNS);
    const signs = SIGNS.filter((sign) => sign === certain || chance(1 / 3));
    const port = signs.includes('port') ? STANDARD_PORTS[pair.software] : pick([4100, 7400, 8080]);
    const password = Array.from({ length: 12 }, () => pick('abcdefghijklmnopqrstuvwxyz'.split(''))).join('');
    return { name: `unit-${index + 1}`, ...pair, signs, port, password };
  });
}

/** Single replicas that exit at once on SIGTERM. Every second workload has a preStop sleep. */
export function statelessOf(seed: number, count: number): Workload[] {
  const { pick } = randomOf(seed);
  return Array.from({ length: count }, (_, index) => ({
    name: `app-${index + 1}`,
    kind: 'Deployment',
    replicas: 1,
    onDrainedNode: 1,
    strategy: 'RollingUpdate',
    probe: { periodSeconds: pick([1, 2, 2, 5]), initialDelaySeconds: 0 },
    startSeconds: pick([1, 2, 3, 5, 8]),
    preStop: index % 2 === 1 ? { action: pick(['exec', 'sleep'] as const), seconds: pick([3, 5]) } : undefined,
    stopSeconds: 0,
    policy: 'Cluster',
  }));
}

/** The workloads of each drain. The controls have the strategy Recreate, which rules out a surge and has no effect on an eviction. */
export function surgeBatchesOf(seed: number): Workload[][] {
  const size = SURGES.perDrain + SURGES.controlsPerDrain;
  const all = statelessOf(seed, SURGES.drains * size).map(
    (workload, index): Workload => (index % size < SURGES.perDrain ? workload : { ...workload, strategy: 'Recreate' }),
  );
  return Array.from({ length: SURGES.drains }, (_, index) => all.slice(index * size, (index + 1) * size));
}
