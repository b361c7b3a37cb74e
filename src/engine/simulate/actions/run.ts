import { type ClusterEdit, withEdit } from '../../../model/cluster-edit.js';
import { deletesOf, hasTag, returnsImmediately, stopsNoWorkload, declaresStop } from '../../../model/effects.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import { reloadBalancerSettings } from '../balancer/administration.js';
import { batchesOf, EMPTY_BATCH, type Batch } from '../plan/batches.js';
import { QUICK_COMMAND_DURATION } from '../engine/timing.js';
import { applyLabelEdits } from '../service/edited-selectors.js';
import { type PodSet, reasonFromStep } from '../workload/pod-set.js';
import type { World } from '../engine/world.js';
import type { ActionHandler, ActionExecution } from './handler.js';
import { reboot } from './hosts.js';
import { restart } from './processes.js';
import { operatorsOf } from '../addons/operators.js';

/** The command does not reveal the length of a declared stop. */
const isQuickCommand = memoize((step: ActionStep): boolean => step.mode === undefined && !declaresStop(step) && returnsImmediately(step));

/**
 * A command has no simulated effect unless the step declares one. The affected components, or else the nodes themselves, are
 * down for the duration of the step. Affected workloads are down too; without a `mode`, they only may be. What kubectl or helm deletes
 * stays deleted.
 */
export const run: ActionHandler = {
  lasts: (_world, step) => (isQuickCommand(step) ? QUICK_COMMAND_DURATION : undefined),
  begin(world, step, batch, execution) {
    if (hasTag(step, 'may-remove-etcd-member')) world.etcd?.removeReplacedMembers();
    operatorsOf(world)?.upgrade(step);
    if (step.edit) applyClusterEdit(world, step, step.edit);
    stopWorkloads(world, step, execution.duration);
    const end = stopAffected(world, step, batch, execution);
    return () => {
      if (hasTag(step, 'deletes-volume-claims')) world.pods.releaseVolumes();
      end();
    };
  },
};

/** A rollout can harm a workload, but also move it out of harm's way, so both outcomes are simulated. */
const keepsTemplates = ({ choices }: World, step: ActionStep): boolean =>
  choices.fact({
    key: `templates ${step.id}`,
    options: ['it does', 'it does not'],
    what: `whether ${step.id} changes a part of a pod template that the snapshot lacks`,
    clauses: [`${step.id} changes a pod template`, `${step.id} changes no pod template`],
    place: placeOf(step, 'action'),
    collect: 'kubectl diff -f MANIFEST',
  }) === 1;

export function applyClusterEdit(world: World, step: ActionStep, edit: ClusterEdit): void {
  applyLabelEdits(world.workloads, world.inventory(), edit, step, world.clock.now);
  const inventory = withEdit(world.inventory(), edit);
  reloadBalancerSettings(world, inventory);
  world.workloads.applyEdit(edit, inventory, () => keepsTemplates(world, step));
}

/** The nodes under `affects`, or else those of the step. */
export function affectedBatch(world: World, { affects }: ActionStep, batch: Batch): Batch {
  if (!affects?.nodes) return batch;
  return batchesOf(world.inventory(), world.population, { names: affects.nodes }, undefined)[0] ?? EMPTY_BATCH;
}

/** Stops the components under `affects`, or else the nodes. The result starts them again. */
export function stopAffected(world: World, step: ActionStep, batch: Batch, execution: ActionExecution): () => void {
  if (!declaresStop(step)) return () => undefined;
  const targeted = affectedBatch(world, step, batch);
  const components = step.affects?.components ?? [];
  const ends = components.map((component) => restart.begin(world, asRestartOf(step, component), targeted, execution));
  if (components.length === 0 && targeted.count > 0) ends.push(reboot.begin(world, step, targeted, execution));
  return () => {
    for (const end of ends) if (typeof end === 'function') end();
  };
}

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

/** The step as a restart of one component under its `affects`. */
export const asRestartOf = (step: ActionStep, component: string): ActionStep => ({
  ...step,
  action: 'restart',
  component,
  at: { ...step.at, fields: { ...step.at.fields, component: 'affects/components' } },
});
