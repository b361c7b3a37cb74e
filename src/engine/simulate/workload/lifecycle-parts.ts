import type { DrainedNodes } from '../drain/drained-nodes.js';
import type { Placement } from '../scheduler/placement.js';
import type { SchedulingQueue } from '../scheduler/queue.js';
import type { SchedulerContext } from '../scheduler/types.js';
import type { NodeOutages } from './node-outages.js';
import type { PodCreation } from './pod-creation.js';
import type { PodStarts } from './pod-startup.js';
import type { PodTerminations } from './pod-termination.js';

/** What pod operations, pod queries and node state are built from. */
export interface LifecycleParts extends SchedulerContext {
  readonly placement: Placement;
  readonly queue: SchedulingQueue;
  readonly starts: PodStarts;
  readonly create: PodCreation;
  readonly terminations: PodTerminations;
  readonly outages: NodeOutages;
  readonly drained: DrainedNodes;
}
