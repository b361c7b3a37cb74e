/** Writes the script or playbook of `waves` as a loop around `waves --next`, where the input and the work allow that. */
import { loadPlan, planText, type StepDocument } from '../../maintenance/plans.js';
import { workloadsWithRemedy } from '../../maintenance/preparation/commands.js';
import type { UpgradeOrder } from '../../maintenance/upgrade-order.js';
import { batchSteps, isControlPlaneNode, type NodeMaintenance } from '../../maintenance/wave-steps.js';
import { workloadPath } from '../../model/inventory.js';
import type { Plan } from '../../model/plan.js';
import { recordOf, recordsOf, stringOf } from '../../model/values.js';
import { platformOf } from '../../kubernetes/platforms/detect.js';
import { nodeCycleOf, openingOf } from '../../procedure/node-cycle.js';
import type { WaveLoop } from '../../repair/runbook/wave-loop.js';
import { wavePlaybookOf } from '../../repair/runbook/wave-playbook.js';
import { waveScriptOf } from '../../repair/runbook/wave-script.js';
import { mapSteps } from '../../simulate/mitigations/recovery.js';
import type { Language } from '../fix/emit.js';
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

type Options = Readonly<Record<string, boolean | number | string | readonly string[] | undefined>>;

const argumentsOf = (options: Options): string[] =>
  Object.entries(options).flatMap(([name, values]) =>
    [values ?? []].flat().flatMap((value) => (typeof value !== 'boolean' ? [`--${name}`, String(value)] : value ? `--${name}` : [])),
  );

/** The live cluster replaces the dumps among the files. */
function policyOf({ context: { options }, files }: Cluster): string[] {
  const { tolerate, failOn, config, noIgnores } = options;
  const inventory = files.parsed.flatMap((one) => (isLiveDump(one) ? [] : one.file));
  return argumentsOf({ tolerate, 'fail-on': failOn, config, inventory, 'no-ignores': noIgnores });
}

const optionsOf = ({ work, maxWave, isInPlace, prepares }: WavesRequest): string[] =>
  argumentsOf({
    run: work.commands,
    to: work.upgradesTo,
    'max-wave': maxWave,
    reboot: work.reboots,
    prepare: prepares,
    'in-place': isInPlace,
  });

/** What one maintenance window does. */
export interface WindowOrder {
  /** The nodes of its waves. */
  readonly nodes: readonly string[];
  /** The upgrade, if its steps for the control plane open this window. */
  readonly upgrade: UpgradeOrder | undefined;
  /** The remedies of the forecast. */
  readonly remedies: NodeMaintenance['remedies'];
}

const WRITERS = { shell: waveScriptOf, ansible: wavePlaybookOf } as const;

/** Either the script or playbook, or why the order must be written out instead. */
export function waveLoopFor(
  cluster: Cluster,
  request: WavesRequest,
  { nodes: inWaves, upgrade, remedies = [] }: WindowOrder,
  language: Language,
): { readonly text: string } | { readonly obstacle: string } {
  const { inventory } = cluster;
  const identity = identityOf(cluster);
  if (!identity) return { obstacle: 'the input is not from a live cluster' };
  const planOf = (steps: readonly StepDocument[]): Plan => withoutWaitForAllPods(loadPlan(inventory, planText('waves', steps)).plan);
  const [servers, firstSteps] = [upgrade?.controlPlane?.nodes ?? [], upgrade?.steps ?? []];
  // Where the kubelet is a part of the server, `waves --next` names the servers first.
  const isBundled = platformOf(inventory)?.bundlesKubelet === true && servers.length > 0;
  const nodes = isBundled ? [...servers, ...inWaves] : inWaves;
  // The forecast refuses to upgrade only workers while the control plane is behind.
  if (nodes.length === 0 || (servers.length > 0 && !nodes.some((name) => isControlPlaneNode(inventory, name))))
    return { obstacle: 'this window upgrades the control plane, but none of its kubelets' };
  const steps = [false, true].flatMap((isOne, index) => {
    const own = nodes.filter((name) => isControlPlaneNode(inventory, name) === isOne);
    return own.length > 0 ? batchSteps(inventory, request.work, `${index + 1}`, own, 1) : [];
  });
  const cycle = nodeCycleOf(planOf(steps), inventory);
  if ('obstacle' in cycle) return cycle;
  const before = firstSteps.filter(({ action }) => !isBundled || action === 'backup');
  const opening = before.length > 0 ? openingOf(planOf(before), inventory) : { backup: [], servers: [], upgrade: [] };
  if (!opening) return { obstacle: 'the nodes need different commands' };
  const selection = (nodes.length === request.nodes.length ? request.selection : undefined) ?? nodes;
  const surges = workloadsWithRemedy(remedies, 'surge').map(workloadPath);
  const loop = {
    cluster: inventory.name,
    identity,
    selection,
    options: optionsOf(request),
    policy: policyOf(cluster),
    surges,
    opening,
    cycle,
  };
  return { text: WRITERS[language](loop) };
}
