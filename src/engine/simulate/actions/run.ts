import { deletesOf, hasTag, returnsImmediately, stopsNoWorkload } from '../../../model/effects.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { batchesOf, EMPTY_BATCH } from '../plan/batches.js';
import { QUICK_COMMAND_DURATION } from '../engine/timing.js';
import { type PodSet, reasonFromStep } from '../workload/pod-set.js';
import type { World } from '../engine/world.js';
import type { ActionHandler } from './handler.js';
import { reboot } from './hosts.js';
import { restart } from './processes.js';
import { operatorsOf } from '../addons/operators.js';

/** A `mode` declares downtime, whose length the command does not reveal. */
const isQuickCommand = memoize((step: ActionStep): boolean => step.mode === undefined && returnsImmediately(step));

/**
 * A command has no simulated effect unless the step declares one. With a `mode`, the affected components, or else the nodes themselves, are
 * down for the duration of the step. Affected workloads are down too; without a `mode`, they only may be. What kubectl or helm deletes
 * stays deleted.
 */
export const run: ActionHandler = {
  lasts: (_world, step) => (isQuickCommand(step) ? QUICK_COMMAND_DURATION : undefined),
  begin(world, step, batch, execution) {
    const { affects, mode } = step;
    if (hasTag(step, 'may-remove-etcd-member')) world.etcd?.removeReplacedMembers();
    operatorsOf(world)?.upgrade(step);
    stopWorkloads(world, step, execution.duration);
    if (hasTag(step, 'deletes-volume-claims')) return () => world.pods.releaseVolumes();
    if (mode === undefined || !affects) return undefined;
    const { components = [], nodes } = affects;
    const [targeted = EMPTY_BATCH] = nodes ? batchesOf(world.inventory(), world.population, { names: nodes }, undefined) : [batch];
    if (components.length === 0) return targeted.count > 0 ? reboot.begin(world, step, targeted, execution) : undefined;
    const ends = components.map((component) => {
      return restart.begin(world, asRestartOf(step, component), targeted, execution);
    });
    return () => {
      for (const end of ends) if (typeof end === 'function') end();
    };
  },
};

/** Removes the workloads that a command deletes, and stops those that it affects for its duration. */
function stopWorkloads(world: World, step: ActionStep, duration: number): void {
  const { namespaces, workloads, affected } = deletesOf(step);
  const isNamed = (names: readonly string[], set: PodSet) => names.some((name) => world.pods.findSet(name) === set);
  const touched = step.affects?.workloads ?? [];
  const isDeleted = (set: PodSet) =>
    namespaces.includes(set.facts.namespace ?? '') || isNamed(workloads, set) || (affected && isNamed(touched, set));
  for (const set of world.workloads.sets.filter(isDeleted)) {
    set.scale(0);
    for (const pod of set.pods) if (!pod.terminating) world.pods.remove({ set, pod }, reasonFromStep(step));
  }
  const others = world.workloads.sets.filter((set) => isNamed(touched, set) && !isDeleted(set));
  if (others.length === 0 || (step.mode === undefined && (stopsNoWorkload(step) || !mayStop(world, step)))) return;
  for (const set of others)
    for (const pod of set.pods) if (!pod.terminating) world.pods.evict({ set, pod }, reasonFromStep(step), duration);
}

const mayStop = ({ choices }: World, step: ActionStep): boolean =>
  choices.fact({
    key: `stops ${step.id}`,
    options: ['they keep running', 'they are down while it runs'],
    what: `whether ${step.id} stops the workloads that it affects`,
    clauses: [`the workloads that ${step.id} affects keep running`, `the workloads that ${step.id} affects are down while it runs`],
    place: placeOf(step, 'affects/workloads'),
  }) === 1;

const asRestartOf = (step: ActionStep, component: string): ActionStep => ({
  ...step,
  action: 'restart',
  component,
  at: { ...step.at, fields: { ...step.at.fields, component: 'affects/components' } },
});
