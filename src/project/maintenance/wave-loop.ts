/** Writes the script of `waves` as a loop around `waves --next`, where the input and the work allow that. */
import { planOn, planText } from '../../maintenance/plans.js';
import { workloadsWith } from '../../maintenance/preparation/commands.js';
import { batchSteps, isServer, type Work } from '../../maintenance/wave-steps.js';
import { workloadPath } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import { recordOf, recordsOf, stringOf } from '../../model/values.js';
import { nodeCycleOf } from '../../procedure/node-cycle.js';
import { type WaveLoop, waveLoopOf } from '../../repair/runbook/wave-loop.js';
import { mapSteps } from '../../simulate/mitigations/recovery.js';
import { isLiveDump } from '../gate/inputs.js';
import type { Cluster } from './cluster.js';
import type { WavesRequest } from './waves.js';

/** In a script, this wait would never end for a pod that is broken for another reason. Every script waits for the evicted pods anyway. */
export const withoutWaitForAllPods = (plan: Plan): Plan => ({
  ...plan,
  steps: mapSteps(plan.steps, (step) => (step.kind === 'action' && step.action === 'uncordon' ? { ...step, gates: [] } : step)),
});

/** The namespace kube-system lasts as long as its cluster. A dump without namespaces has at least nodes. */
function identityOf({ files }: Cluster): WaveLoop['identity'] | undefined {
  const objects = files.parsed.flatMap(({ documents }) => documents.flatMap((one) => [recordOf(one), ...recordsOf(recordOf(one).items)]));
  const known = objects.flatMap(({ kind, metadata }) => {
    const { name, uid } = recordOf(metadata);
    const isLasting = kind === 'Node' || (kind === 'Namespace' && name === 'kube-system');
    return isLasting && typeof uid === 'string' ? { object: `${stringOf(kind).toLowerCase()}/${stringOf(name)}`, uid } : [];
  });
  return known.find(({ object }) => object.startsWith('namespace/')) ?? known[0];
}

/** The request and the policy as arguments. The live cluster replaces the dumps among the files. */
function optionsOf({ context: { options }, files }: Cluster, { work, maxWave, isInPlace, prepares }: WavesRequest): string[] {
  const facts = files.parsed.flatMap((one) => (isLiveDump(one) ? [] : one.file));
  const valued = {
    run: work.commands,
    'max-wave': maxWave,
    tolerate: options.tolerate,
    'fail-on': options.failOn,
    config: options.config,
    inventory: facts,
  };
  const switches = { reboot: work.reboots, prepare: prepares, 'in-place': isInPlace, 'no-ignores': options.noIgnores };
  return [
    ...Object.entries(valued).flatMap(([name, values]) => [values ?? []].flat().flatMap((value) => [`--${name}`, String(value)])),
    ...Object.entries(switches).flatMap(([name, isSet]) => (isSet ? `--${name}` : [])),
  ];
}

/** Either the script, or why the order must be written out instead. `work` has the remedies of the forecast. */
export function waveLoopFor(
  cluster: Cluster,
  request: WavesRequest,
  work: Work,
  nodes: readonly string[],
): { readonly text: string } | { readonly obstacle: string } {
  const { inventory } = cluster;
  const identity = identityOf(cluster);
  if (!identity) return { obstacle: 'the input is not from a live cluster' };
  if (work.upgradesTo !== undefined) return { obstacle: 'it upgrades the control plane in steps of its own' };
  const steps = [false, true].flatMap((isOne, index) => {
    const own = nodes.filter((name) => isServer(inventory, name) === isOne);
    return own.length > 0 ? batchSteps(inventory, request.work, `${index + 1}`, own, 1) : [];
  });
  const cycle = nodeCycleOf(withoutWaitForAllPods(planOn(inventory, planText('waves', steps)).plan), inventory);
  if (!cycle) return { obstacle: 'the nodes need different commands' };
  const isAsSelected = nodes.length === request.nodes.length && request.selection !== undefined;
  const text = waveLoopOf(cycle, {
    cluster: inventory.name,
    identity,
    selection: isAsSelected ? request.selection! : nodes,
    options: optionsOf(cluster, request),
    surges: workloadsWith(work.remedies ?? [], 'surge').map(workloadPath),
  });
  return { text };
}
