/** Commands that change pod templates: Helm upgrades, updates of managed add-ons, and kubectl's `set` and `patch`. */
import { workloadId } from '../../../../kubernetes/dependencies/entity.js';
import { workloadsOwnedBy } from '../../../../kubernetes/dependencies/extractors/ownership.js';
import { NO_TIME } from '../../../../model/duration.js';
import type { RenderedWorkload, Rolled } from '../../../../model/edits.js';
import { callsOf, isReadOnlyCall } from '../../../../model/effects.js';
import type { Inventory, Workload } from '../../../../model/inventory.js';
import type { ActionStep, Gate, Plan, Step } from '../../../../model/plan.js';
import { asKubeProxyRestart, isKubeProxy } from '../../plan/kube-proxy.js';
import { parseCommand, significantCalls } from '../parse.js';
import { withSimulatedObjects } from '../reassess.js';
import { isWorkloadKind } from '../programs/kubectl/objects.js';
import { inferredEffects, rewriteActions, simulatedAs, withGateStep } from './rewrite.js';
import { referenceOf, selectWorkloads } from './workloads.js';

/** The workloads of the default add-ons of EKS, which an inventory may list without their owner. */
const ADDON_WORKLOADS: ReadonlyMap<string, string> = new Map([
  ['vpc-cni', 'aws-node'],
  ['coredns', 'coredns'],
]);
/** Scripts give a command that they do not wait for this duration, in milliseconds. It says nothing about the rollout. */
const NOMINAL_DURATION = 1000;

/** Empty if the command has no namespace and releases in several have the name. */
function releaseWorkloads(inventory: Inventory, name: string, given: string | undefined): readonly Workload[] {
  const namespaces = given === undefined ? [...new Set(inventory.workloads.map(({ namespace = 'default' }) => namespace))] : [given];
  const isLabelled = (workload: Workload, namespace: string): boolean =>
    (workload.namespace ?? 'default') === namespace && workload.labels?.['app.kubernetes.io/instance'] === name;
  const [found = [], other] = namespaces
    .map((namespace) => {
      const owned = workloadsOwnedBy(inventory, `Release ${namespace}/${name}`);
      return owned.length > 0 ? owned : inventory.workloads.filter((workload) => isLabelled(workload, namespace));
    })
    .filter((workloads) => workloads.length > 0);
  return other ? [] : found;
}

function referencesOf(rolled: Rolled, inventory: Inventory): readonly string[] {
  if (rolled.kind === 'workloads') return selectWorkloads(rolled.query, inventory).references;
  if (rolled.kind === 'Addon' && rolled.name === 'kube-proxy') return ['kube-system/DaemonSet/kube-proxy'];
  const isDefault = ({ namespace, name }: Workload): boolean => namespace === 'kube-system' && name === ADDON_WORKLOADS.get(rolled.name);
  const workloads =
    rolled.kind === 'Release'
      ? releaseWorkloads(inventory, rolled.name, rolled.namespace)
      : new Set([...workloadsOwnedBy(inventory, `Addon ${rolled.name}`), ...inventory.workloads.filter(isDefault)]);
  return [...workloads].filter(({ kind }) => kind === undefined || isWorkloadKind(kind)).map(referenceOf);
}

const registryOf = (image: string): string | undefined => /^[^/]*[.:][^/]*(?=\/)/.exec(image)?.[0];

/** The registries that a workload needs are those of its old images, so an image from another one does not count. */
export const hasNewImage = (images: readonly string[], old: readonly string[]): boolean =>
  images.some((image) => !old.includes(image) && old.some((other) => registryOf(other) === registryOf(image)));

function withNewImages(step: ActionStep, inventory: Inventory): ActionStep[] | undefined {
  const images = callsOf(step).flatMap(({ images = [] }) => images);
  if (images.length === 0) return undefined;
  const { references } = selectWorkloads({ references: [step.workload!], kinds: [], namespace: '*', selector: undefined }, inventory);
  const old = inventory.workloads.find((workload) => referenceOf(workload) === references[0])?.images ?? [];
  return hasNewImage(images, old) ? [{ ...step, newImages: true }] : undefined;
}

/** What a rendered chart says about one workload of its release. Helm deletes one that it owns and the chart no longer has. */
function chartChanges(
  rendered: readonly RenderedWorkload[],
  workload: Workload,
  { objects }: Inventory,
): { readonly newImages: boolean; readonly replicas?: number } {
  const { kind, name, namespace = 'default', images = [] } = workload;
  const next = rendered.find((one) => one.name === name && one.kind === (kind ?? one.kind) && (one.namespace ?? namespace) === namespace);
  const isOwned = objects?.get(workloadId(workload))?.references.some(({ target }) => target.startsWith('Release '));
  if (!next) return { newImages: false, ...(isOwned && kind !== 'DaemonSet' && { replicas: 0 }) };
  const isScaled = next.replicas !== undefined && next.replicas !== workload.replicas;
  return { newImages: hasNewImage(next.images, images), ...(isScaled && { replicas: next.replicas }) };
}

/** The command stays in the plan, because rules read it and the new pod templates are unknown. */
export const withRollouts = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step): Step[] | undefined => {
    if (step.action === 'rollout') return withNewImages(step, inventory);
    const { calls, flow } = inferredEffects(step);
    const [call, other] = significantCalls(calls).filter((one) => !isReadOnlyCall(one) && one.effect.kind !== 'inert');
    const references = call?.rolls && !other && flow !== 'complex' ? referencesOf(call.rolls, inventory) : [];
    if (references.length === 0) return undefined;
    const { gates, wait, duration, ...command } = step;
    const hasDuration = duration !== undefined && duration.most > NOMINAL_DURATION;
    const base: ActionStep = {
      kind: 'action',
      action: 'run',
      id: step.id,
      at: step.at,
      gates: [],
      unwritten: true,
      ...(hasDuration && { duration }),
      ...((step.async ?? (call!.immediate && !hasDuration)) && { async: true }),
    };
    const { rolls, rendered, description } = call!;
    const steps = references.map((workload, index): Step => {
      const id = `${step.id}/${index + 1}`;
      const known = rendered && inventory.workloads.find((one) => referenceOf(one) === workload);
      const { newImages, replicas } = known ? chartChanges(rendered, known, inventory) : { ...rolls!, replicas: undefined };
      const rollout = asKubeProxyRestart(simulatedAs({ ...base, id, ...(newImages && { newImages }) }, { action: 'rollout', workload }));
      if (replicas === undefined) return rollout;
      const scale = simulatedAs({ ...base, id: `${id}/scale` }, { action: 'scale', workload, replicas });
      return replicas === 0
        ? scale
        : { kind: 'sequence', id: `${id}/steps`, at: step.at, gates: [], unwritten: true, steps: [scale, rollout] };
    });
    const workloads = references.length === 1 ? references[0]! : `${references.length} workloads`;
    const unknownPart = `${description}: the rollout of ${workloads} is simulated${rendered ? " with the chart's images and replicas" : ''}, but what ${rendered ? 'else ' : ''}changes in the pods is unknown`;
    return [
      { ...command, gates: [], duration: NO_TIME, unknownPart, effects: { flow, calls: calls.map(withSimulatedObjects) } },
      { kind: 'parallel', id: `${step.id}/rollout`, at: step.at, gates, ...(wait && { wait }), unwritten: true, steps },
    ];
  });

/** The workloads of the managed add-on whose update a gate waits for. */
function awaitedAddonWorkloads(gate: Gate, inventory: Inventory): string[] {
  const names = typeof gate === 'object' ? parseCommand(gate.command).calls.flatMap(({ awaitedAddon }) => awaitedAddon ?? []) : [];
  return names.flatMap((name) => referencesOf({ kind: 'Addon', name, version: undefined, newImages: false }, inventory));
}

/** A wait for a managed add-on lasts until its workloads have rolled out. The pods of kube-proxy are not simulated. */
export const withAddonWaits = (plan: Plan, inventory: Inventory): Plan =>
  rewriteActions(plan, (step) => {
    const gates = step.gates.filter((gate) => awaitedAddonWorkloads(gate, inventory).length > 0);
    const pods = gates.flatMap((gate) => awaitedAddonWorkloads(gate, inventory)).filter((one) => !isKubeProxy(one));
    if (gates.length === 0) return undefined;
    return withGateStep(step, pods.length > 0 ? { gates: [...gates, 'pods-ready'], pods } : { gates });
  });
