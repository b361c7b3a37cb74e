/** Seeded workloads, as parameters. `manifests.ts` turns the parameters into objects. */
import { randomOf } from '../differential/generate.js';

export const NAMESPACE = 'shop';

export interface Workload {
  readonly name: string;
  readonly kind: 'Deployment' | 'StatefulSet';
  readonly replicas: number;
  /** How many replicas start on the node that is drained: at least one. */
  readonly onDrainedNode: number;
  /** The update strategy of a Deployment, or the pod management policy of a StatefulSet. */
  readonly strategy: 'RollingUpdate' | 'maxSurge 0' | 'Recreate' | 'OrderedReady' | 'Parallel';
  readonly budget?: { readonly maxUnavailable: number } | { readonly minAvailable: number };
  readonly probe?: { readonly periodSeconds: number; readonly initialDelaySeconds: number; readonly timeoutSeconds?: number };
  /** From the container's start until the server listens. */
  readonly startSeconds: number;
  readonly preStop?: { readonly action: 'exec' | 'sleep'; readonly seconds: number };
  /** How long the server keeps serving after SIGTERM. */
  readonly stopSeconds: number | 'never';
  /** Left out for Kubernetes' default. */
  readonly graceSeconds?: number;
  readonly policy: 'Cluster' | 'internal Local' | 'external Local';
}

type Random = ReturnType<typeof randomOf>;
type Parameters = Omit<Workload, 'name'>;

const DEFAULT_GRACE_SECONDS = 30;
/** A round lasts as long as its slowest workload, so slower workloads are drawn again. */
const MAX_SECONDS = 50;

const probeOf = ({ pick }: Random) => ({ periodSeconds: pick([1, 2, 2, 5, 10]), initialDelaySeconds: pick([0, 0, 0, 3, 8]) });
const budgetOf = ({ pick }: Random, replicas: number) =>
  replicas === 1 ? { maxUnavailable: 1 } : pick([{ maxUnavailable: 1 }, { minAvailable: 1 }, { minAvailable: replicas - 1 }]);

function anyWorkload(random: Random, kind: Workload['kind'], policy: Workload['policy']): Parameters {
  const { pick, chance } = random;
  const replicas = policy === 'Cluster' ? pick([1, 1, 1, 2, 2, 3]) : pick([2, 3]);
  const graceSeconds = pick([undefined, undefined, 5, 10, 20]);
  const action = pick(['exec', 'sleep'] as const);
  // The API server rejects a sleep action that is longer than the grace period. The kubelet cuts a longer command short.
  const seconds = Math.min(pick([2, 3, 5, 10, 15, 20]), action === 'sleep' ? (graceSeconds ?? Infinity) : Infinity);
  return {
    kind,
    replicas,
    onDrainedNode: policy === 'Cluster' && chance(0.5) ? replicas : 1,
    strategy: pick(kind === 'Deployment' ? ['RollingUpdate', 'RollingUpdate', 'maxSurge 0', 'Recreate'] : ['OrderedReady', 'Parallel']),
    budget: chance(0.4) ? budgetOf(random, replicas) : undefined,
    probe: chance(0.7) ? probeOf(random) : undefined,
    startSeconds: pick([0, 1, 3, 5, 8, 10, 15]),
    preStop: chance(0.5) ? { action, seconds } : undefined,
    stopSeconds: pick([0, 0, 0, 'never', 3, 6]),
    graceSeconds,
    policy,
  };
}

/** Several replicas, a probe, a budget and a preStop sleep. */
function wellBuilt(random: Random, kind: Workload['kind']): Parameters {
  const { pick, chance } = random;
  const replicas = pick([2, 2, 3]);
  return {
    ...anyWorkload(random, kind, 'Cluster'),
    replicas,
    onDrainedNode: chance(0.25) ? replicas : 1,
    budget: budgetOf(random, replicas),
    probe: probeOf(random),
    preStop: { action: pick(['exec', 'sleep']), seconds: pick([3, 5, 5, 10]) },
    graceSeconds: pick([undefined, 15, 20]),
  };
}

/** A rough upper limit of the time to deploy or to move the workload. The limit only keeps rounds short, and judges nothing. */
function slowestSeconds({ probe, preStop, stopSeconds, graceSeconds = DEFAULT_GRACE_SECONDS, ...workload }: Parameters) {
  const start = Math.max(workload.startSeconds, probe?.initialDelaySeconds ?? 0) + (probe?.periodSeconds ?? 0);
  const stop = Math.min(graceSeconds, (preStop?.seconds ?? 0) + (stopSeconds === 'never' ? Infinity : stopSeconds));
  const isOrdered = workload.strategy === 'OrderedReady';
  const turns = workload.budget || isOrdered ? workload.onDrainedNode : 1;
  return Math.max(turns * (start + stop), isOrdered ? workload.replicas * start : 0);
}

export const wellBuiltOf = (seed: number): Workload => ({ name: `app-${seed}`, ...wellBuilt(randomOf(seed), 'Deployment') });

export function workloadOf(seed: number): Workload {
  const random = randomOf(seed);
  const isWellBuilt = random.chance(1 / 3);
  const kind = random.chance(0.7) ? 'Deployment' : 'StatefulSet';
  const policy = random.chance(0.8) ? 'Cluster' : random.pick(['internal Local', 'external Local'] as const);
  for (;;) {
    const parameters = isWellBuilt ? wellBuilt(random, kind) : anyWorkload(random, kind, policy);
    if (slowestSeconds(parameters) <= MAX_SECONDS) return { name: `app-${seed}`, ...parameters };
  }
}
