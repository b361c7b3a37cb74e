/** The cluster and the rounds of the lab for network cuts. */
import type { Count } from '../patch/judge.js';
import { type Shape, shapeOf } from '../patch/shape.js';
import type { Workload } from '../workloads.js';

/**
 * `worker` has all single replicas, and `workers` are all three. `leader` runs the active kube-controller-manager, `follower` does not,
 * and `majority` are the leader and a follower.
 */
export const TARGETS = ['worker', 'workers', 'leader', 'follower', 'majority'] as const;

export interface Cut {
  readonly target: (typeof TARGETS)[number];
  readonly seconds: number;
}

export const nameOf = ({ target, seconds }: Cut) => `${target}-${seconds}`;

/** A change of what the API reports. Each `at` of a recording is in milliseconds since the links went down. */
export interface Change {
  readonly at: number;
  readonly key: string;
  readonly value: string;
}

export interface Recording extends Cut {
  readonly nodes: readonly string[];
  readonly changes: readonly Change[];
  readonly counts: readonly Count[];
  /** The highest one-minute load average. */
  readonly load: number;
}

const SINGLE: Workload = {
  name: 'single',
  kind: 'Deployment',
  replicas: 1,
  onDrainedNode: 1,
  strategy: 'RollingUpdate',
  probe: { periodSeconds: 2, initialDelaySeconds: 0, timeoutSeconds: 5 },
  startSeconds: 0,
  stopSeconds: 0,
  policy: 'Cluster',
};

/** The `tolerationSeconds` of the workloads that do not have the default. */
export const TOLERATIONS = { impatient: 60, patient: 3600 };

export const SHAPE: Shape = {
  ...shapeOf(4),
  workloads: [
    SINGLE,
    ...Object.keys(TOLERATIONS).map((name) => ({ ...SINGLE, name })),
    { ...SINGLE, name: 'stateful', kind: 'StatefulSet', strategy: 'OrderedReady' },
    { ...SINGLE, name: 'spread', replicas: 3 },
  ],
};
