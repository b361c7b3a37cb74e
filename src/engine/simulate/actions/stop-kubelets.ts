import { isDocker, isRuntime } from '../../../kubernetes/platforms/components.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { StoppedKubelets } from '../nodes/stopped-kubelets.js';
import type { Batch } from '../plan/batches.js';
import { DEFAULT_ACTION_DURATIONS } from '../engine/timing.js';
import type { World } from '../engine/world.js';
import type { Nodes } from './stopped-processes.js';

/**
 * Stops kubelets, and returns the function that starts some or all of them. Upgrades and restarts of ordinary length are ignored: the
 * kubelet is down too briefly for its node to become NotReady.
 */
export function stopKubelets(
  world: World,
  step: ActionStep,
  batch: Batch,
  rounds: number,
  { duration, id }: { readonly duration: number; readonly id: string },
): (started?: Nodes) => void {
  const { hosts, classes } = batch;
  const nodes = hosts.filter((host) => !world.population.hosts.get(host)?.appliance);
  const count = countNodes({ hosts: nodes, classes });
  const downtime = duration / rounds;
  if (count === 0 || step.action === 'upgrade' || (step.affects === undefined && downtime <= DEFAULT_ACTION_DURATIONS.restart.most))
    return () => undefined;
  if (
    (step.component === 'kubelet' || isRuntime(step.component)) &&
    step.affects === undefined &&
    step.operation === undefined &&
    step.batch === undefined &&
    count > 1 &&
    isRolled(world, step, id)
  )
    return () => undefined;
  const stop: StoppedKubelets = {
    step: id,
    at: world.clock.now,
    batch,
    hosts: nodes,
    classes,
    // Kubelets that are stopped in turn and not started again accumulate.
    concurrent: step.operation === 'stop' ? count : Math.ceil(count / rounds),
    downtime,
    place: placeOf(step, 'component'),
    ...((isRuntime(step.component) || isDocker(step.component)) && { runtime: step.component! }),
  };
  world.stoppedKubelets.push(stop);
  return (started = batch) => {
    const startedHosts = new Set(started.hosts);
    stop.hosts = stop.hosts.filter((host) => !startedHosts.has(host));
    stop.classes = new Map([...stop.classes].map(([name, size]) => [name, Math.max(0, size - (started.classes.get(name) ?? 0))]));
    stop.concurrent = Math.min(stop.concurrent, countNodes(stop));
    const index = world.stoppedKubelets.indexOf(stop);
    if (stop.concurrent === 0 && index >= 0) world.stoppedKubelets.splice(index, 1);
  };
}

const countNodes = ({ hosts, classes }: Nodes): number => [...classes.values()].reduce((sum, count) => sum + count, hosts.length);

/** Whether the duration covers a rolling restart in which each kubelet is down only briefly. That is the likely meaning without `batch`. */
const isRolled = (world: World, step: ActionStep, id: string): boolean =>
  world.choices.fact({
    key: `rolled ${id}`,
    options: ['it is not', 'it is'],
    what: `whether each ${step.component} is down for the whole duration of ${id}`,
    clauses: [
      `each ${step.component} is not down for the whole duration of ${id}`,
      `each ${step.component} is down for the whole duration of ${id}`,
    ],
    place: placeOf(step, 'component'),
  }) === 0;
