import { NO_TIME } from '../../../model/duration.js';
import { isBoundToContainerd } from '../../../kubernetes/platforms/components.js';
import { findNode, type Node } from '../../../model/inventory.js';
import { nameOfPart, type NodePart, sizeOfPart } from '../../../model/node-set.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { EVENT_RANK } from '../engine/clock.js';
import type { Batch } from '../plan/batches.js';
import { DEFAULT_ACTION_DURATIONS } from '../engine/timing.js';
import { groupNodeParts } from '../scheduler/group-nodes.js';
import type { World } from '../engine/world.js';
import type { ActionHandler } from './handler.js';
import { stopAndStartHosts } from './hosts.js';
import { stopKubelets } from './stop-kubelets.js';
import { startPerNode } from './stopped-processes.js';

/**
 * Docker stops its containers with it unless `live-restore` is on (https://docs.docker.com/engine/daemon/live-restore/), and the kubelet
 * restarts them afterwards. To clients this is a graceful host stop with a kernel that keeps responding. During an upgrade, the old daemon
 * runs until the final restart.
 */
export const restartDocker: ActionHandler = {
  begin(world, step, batch, execution) {
    const own = runningDocker(world, batch);
    if (own.count === 0) return assumeOtherRuntime(world, step);
    if (!endsContainers(world, step)) return startPerNode(own, stopKubelets(world, step, own, Math.max(1, own.rounds), execution));
    const stop = (duration: number) => stopContainers(world, step, own, { ...execution, duration });
    if (step.action !== 'upgrade') return stop(execution.duration);
    return () => {
      const { likely } = DEFAULT_ACTION_DURATIONS.restart;
      const start = stop(likely);
      if (typeof start === 'function') world.clock.schedule(world.clock.now + likely, EVENT_RANK.world, () => start());
    };
  },
};

/** Stops all containers on the nodes, while their kernels keep responding. */
export const stopContainers: ActionHandler['begin'] = (world, step, batch, execution) => {
  const graceful: ActionStep = {
    ...step,
    mode: 'graceful',
    downtime: NO_TIME,
    at: { ...step.at, fields: { ...step.at.fields, mode: step.at.fields?.['component'] ?? 'component' } },
  };
  return containers.begin(world, graceful, batch, execution);
};

const containers = stopAndStartHosts(false);

/** Restarting containerd or CRI-O leaves containers running, except those of a Docker that is bound to containerd. */
export const restartContainerRuntime: ActionHandler = {
  begin(world, step, batch, execution) {
    const isBound = (node: Node) => step.component === 'containerd' && isBoundToContainerd(node);
    const bound = filterBatch(world, batch, isBound);
    const others = bound.count === 0 ? batch : filterBatch(world, batch, (node) => !isBound(node));
    const start = stopKubelets(world, step, others, Math.max(1, batch.rounds), execution);
    if (bound.count === 0) return startPerNode(others, start);
    const startDocker = restartDocker.begin(world, step, bound, execution);
    return () => {
      start();
      if (typeof startDocker === 'function') startDocker();
    };
  },
};

/** The nodes of a batch that are not known to use another runtime than Docker. */
const runningDocker = (world: World, batch: Batch): Batch =>
  filterBatch(world, batch, ({ containerRuntimeVersion = '' }) => !/^(?!docker)[\w-]+:\/\//.test(containerRuntimeVersion));

function filterBatch({ inventory, population }: World, batch: Batch, matches: (node: Node) => boolean): Batch {
  const now = inventory();
  const has = (name: string): boolean => {
    const node = findNode(now, name);
    return node === undefined || matches(node);
  };
  const parts = batch.parts.filter(({ entry }) => has(entry));
  if (parts.length === batch.parts.length) return batch;
  const classes = new Map<string, number>();
  for (const part of groupNodeParts(now, population, { ...batch, parts })) {
    const { id } = population.classOf.get(findNode(now, part.entry)!)!;
    classes.set(id, (classes.get(id) ?? 0) + sizeOfPart(part));
  }
  return {
    ...batch,
    hosts: batch.hosts.filter(has),
    classes,
    parts,
    names: parts.map(nameOfPart),
    count: parts.reduce((sum: number, part: NodePart) => sum + sizeOfPart(part), 0),
  };
}

function assumeOtherRuntime(world: World, step: ActionStep): undefined {
  world.assume({
    fact: `what ${step.id} does to pods`,
    assumed: 'nothing',
    why: 'these nodes use a container runtime other than Docker',
    place: placeOf(step, 'component'),
  });
}

const endsContainers = (world: World, step: ActionStep): boolean =>
  world.choices.fact({
    key: 'containers of docker',
    options: ['they stop with it', 'they keep running (live-restore)'],
    what: 'what happens to containers when Docker stops',
    clauses: ['containers stop with Docker', 'containers keep running when Docker stops (live-restore)'],
    place: placeOf(step, 'component'),
    collect: "docker info --format '{{.LiveRestoreEnabled}}', on a node",
  }) === 0;
