import { actionsWith } from '../../../model/actions.js';
import { milliseconds } from '../../../model/duration.js';
import { findNode, type Inventory, type Node } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { TimelineStep } from '../../../model/timeline.js';
import { runsDespiteFailure, earlyUncordon } from '../facts/drain-protection.js';
import { relation, type World } from '../relation.js';
import { type ProtectedWorkload, protectedWorkloads } from './budget.js';
import { append } from '../../../model/collections.js';
import { mayHavePodOn, targetOf } from '../facts/pods.js';

const namesOf = memoize((workloads: readonly { readonly name: string }[]) => workloads.map(({ name }) => name));

const STARTS = actionsWith('hostReturns', 'bootsHost');

/** The drained nodes that have pods, are NotReady at the start of the plan, and are not started by an earlier step. */
function notReady(drain: TimelineStep, steps: readonly TimelineStep[], inventory: Inventory): readonly Node[] {
  const { workloads } = inventory;
  const isBusy = (name: string) =>
    workloads.length === 0 ||
    workloads.some(({ kind, pods }) => kind !== 'DaemonSet' && (pods ?? [{ node: name }]).some(({ node }) => node === name));
  const isStarted = (name: string) =>
    steps.slice(0, steps.indexOf(drain)).some(({ action, nodes }) => STARTS.has(action) && nodes.includes(name));
  // Readiness is tested first, because it rules out nearly every node.
  return drain.nodes.flatMap((name) => {
    const node = findNode(inventory, name);
    return node?.ready === false && isBusy(name) && !isStarted(name) ? [node] : [];
  });
}

const protectedByNode = memoize((workloads: readonly ProtectedWorkload[]) => {
  const byNode = new Map<string, ProtectedWorkload[]>();
  for (const workload of workloads) for (const { node } of workload.pods ?? []) if (node !== undefined) append(byNode, node, workload);
  return byNode;
});

/**
 * For each drain step, the workloads with a budget and pods on its nodes. Undefined if none is found but some pods are not listed.
 * A pod that has moved may meet every later drain, so it counts only at the first one that bypasses its budget.
 */
function guardedByStep(world: World): ReadonlyMap<ActionStep, readonly ProtectedWorkload[] | undefined> {
  const { inventory } = world;
  const all = protectedWorkloads(inventory);
  const byNode = protectedByNode(all);
  const drains = (world.whole ?? world).timeline.steps.filter(({ action }) => action === 'drain');
  const neverBypassed = new Set(all);
  const guarded = new Map<ActionStep, readonly ProtectedWorkload[] | undefined>();
  for (const [step, batches] of Map.groupBy(drains, (execution) => execution.step)) {
    const bypasses = step.flags?.disableEviction === true;
    const onNodes = new Set<ProtectedWorkload>();
    for (const batch of batches) {
      const { names, has } = targetOf(batch, inventory);
      const nodes = names.length < batch.nodeCount ? [...byNode.keys()].filter(has) : names;
      const listed = nodes.flatMap((node) => byNode.get(node) ?? []);
      for (const workload of bypasses ? [...listed, ...neverBypassed] : listed) {
        if (onNodes.has(workload) || !mayHavePodOn(world, workload, batch)) continue;
        onNodes.add(workload);
        if (bypasses) neverBypassed.delete(workload);
      }
    }
    const found = all.filter((workload) => onNodes.has(workload));
    guarded.set(step, found.length === 0 && all.some(({ pods }) => pods === undefined) ? undefined : found);
  }
  return guarded;
}

export const drain = relation({
  name: 'drain',
  momentary: true,
  what: 'A drain step and its flags, with kubectl defaults for unset flags.',
  example: 'drain.timeout == 0.0 && !drain.ignoreDaemonsets',
  fields: {
    step: { type: 'string', what: "the step's id" },
    nodes: { type: 'list<string>', what: 'names of its nodes, the first few dozen' },
    nodeCount: { type: 'int', what: 'how many nodes it drains at once' },
    ignoreDaemonsets: { type: 'bool', what: 'whether DaemonSet pods are skipped; otherwise they fail the drain' },
    deleteEmptydirData: { type: 'bool', what: 'whether pods with emptyDir volumes are evicted; otherwise they fail the drain' },
    force: { type: 'bool', what: 'whether pods without a controller are deleted; otherwise they fail the drain' },
    disableEviction: { type: 'bool', what: 'whether it deletes pods directly, bypassing PodDisruptionBudgets' },
    timeout: { type: 'double', what: 'the timeout in seconds; 0 for none' },
    gracePeriod: { type: 'int', what: 'the termination grace period in seconds; -1 uses the value of each pod' },
    notReady: { type: 'list<string>', what: 'its NotReady nodes that have pods, unless an earlier step starts them' },
    guarded: {
      type: 'list<string>',
      what: 'workloads with a PodDisruptionBudget and pods in any batch of the step, as namespace/name',
      fact: 'pods',
    },
    despiteFailure: { type: 'string', what: 'id of the step that stops or upgrades its nodes even if it fails; empty if there is none' },
    earlyUncordon: { type: 'string', what: 'id of the step that uncordons its nodes before they are down; empty if there is none' },
    planStep: { type: 'string', what: 'its id in the plan, across all batches' },
    controller: { type: 'string', what: 'the controller that carries it out; empty if a command does' },
    passesOver: { type: 'bool', what: 'whether it skips pods whose deletion is overdue (skipWaitForDeleteTimeout)' },
  },
  rows: (world) => {
    const { timeline, inventory, whole } = world;
    const { steps } = (whole ?? { timeline }).timeline;
    const guardedBy = guardedByStep(world);
    return timeline.steps
      .filter(({ action }) => action === 'drain')
      .map((execution) => {
        const { id, nodes, nodeCount, rounds = 1, step } = execution;
        const notReadyNodes = notReady(execution, steps, inventory);
        const { flags = {} } = step;
        const on = (flag: string): boolean => flags[flag] === true;
        const guarded = guardedBy.get(step);
        const timeout = typeof flags['timeout'] === 'string' ? milliseconds(flags['timeout']) : undefined;
        const unprotected = runsDespiteFailure(execution, steps, inventory)?.step;
        const uncordon = earlyUncordon(execution, steps, inventory, world.plan)?.step;
        return {
          values: {
            step: id,
            planStep: step.id,
            controller: step.controller ?? '',
            despiteFailure: unprotected?.id ?? '',
            earlyUncordon: uncordon?.id ?? '',
            nodes,
            nodeCount: Math.ceil(nodeCount / rounds),
            ignoreDaemonsets: on('ignoreDaemonsets'),
            deleteEmptydirData: on('deleteEmptydirData') || on('deleteLocalData'),
            force: on('force'),
            disableEviction: on('disableEviction'),
            timeout: (timeout ?? 0) / 1000,
            gracePeriod: typeof flags['gracePeriod'] === 'number' ? flags['gracePeriod'] : -1,
            notReady: notReadyNodes.map(({ name }) => name),
            guarded: guarded && namesOf(guarded),
            passesOver: typeof flags['skipWaitForDeleteTimeout'] === 'number' && flags['skipWaitForDeleteTimeout'] > 0,
          },
          place: placeOf(step, 'action'),
          places: {
            ...Object.fromEntries(
              ['disableEviction', 'gracePeriod', 'timeout'].flatMap((flag) =>
                flags[flag] === undefined ? [] : [[flag, placeOf(step, `flags/${flag}`)]],
              ),
            ),
            ...(unprotected && { despiteFailure: placeOf(unprotected, 'action') }),
            ...(uncordon && { earlyUncordon: placeOf(uncordon, 'action') }),
            ...(notReadyNodes[0] && { notReady: placeOf(notReadyNodes[0], 'ready') }),
            ...(guarded?.[0] && { guarded: placeOf(guarded[0].budget) }),
          },
          of: id,
          steps: [id],
        };
      });
  },
});
