/** The controllers that may set back a change that is made by hand. */
import type { Reference } from '../../model/cluster-object.js';
import type { Inventory, Workload } from '../../model/inventory.js';
import { lazy } from '../../model/memoize.js';
import { registered } from '../../model/registry.js';
import { qualifiedKind, qualifiedName, resourcesOf } from '../../model/resource.js';
import { proportionalAutoscalerOf } from '../addons/proportional-autoscaler.js';
import { entityId, nameOfEntity, workloadId } from '../dependencies/entity.js';
import { type EntityName } from '../../model/edge.js';
import { type EntityId } from '../../model/edge.js';
import { podAutoscalerOf } from '../reconcilers.js';
import { FLUX_HELM_RELEASE, FLUX_KUSTOMIZATION } from './flux.js';
import type { ManualChange, Reconciler } from './reconciler.js';

export const reconcilers = lazy((): readonly Reconciler[] => [
  FLUX_KUSTOMIZATION,
  FLUX_HELM_RELEASE,
  ...registered('addons').flatMap(({ reconciler }) => reconciler ?? []),
]);

export interface Reverter {
  /** A noun phrase, and the subject of the toggles that pause it. */
  readonly name: string;
  /** A toggle has no lasting effect on it. */
  readonly ignoresPause?: boolean;
  /** It stops once all of these have no replicas. */
  readonly controllers: readonly Workload[];
  /** The replica count that it restores. */
  readonly replicas?: number;
}

const referencesOf = ({ objects }: Inventory, id: EntityId): readonly Reference[] => objects?.get(id)?.references ?? [];

const ownersAmong = (references: readonly Reference[]): EntityName[] =>
  references.flatMap(({ type, target, reverse }) => (type === 'owner' && !reverse ? nameOfEntity(target) : []));

function revertersOfKind(inventory: Inventory, change: ManualChange, owners: readonly EntityName[], reconciler: Reconciler): Reverter[] {
  const { title, controller, leavesAlone, lists, isResumedByOwner } = reconciler;
  const kind = qualifiedKind(reconciler);
  const known = resourcesOf(inventory, reconciler);
  const marked = owners.filter((owner) => owner.kind === kind);
  const listing = known.filter(({ content }) => lists?.(content, change.object)).map(({ name }) => ({ kind, name }));
  return (marked.length > 0 ? marked : listing).flatMap((owner: EntityName): Reverter[] => {
    const copies = known.filter(({ name, namespace }) => name === owner.name && (owner.namespace ?? namespace) === namespace);
    if (copies.length > 0 && copies.every(({ content }) => leavesAlone(content, change))) return [];
    const parents = ownersAmong(referencesOf(inventory, entityId(kind, owner.namespace, owner.name)));
    const ignoresPause = isResumedByOwner === true && parents.length > 0;
    const controllers = inventory.workloads.filter(({ name }) => controller.test(name));
    return [{ name: `${title} ${qualifiedName(owner)}`, ignoresPause, controllers }];
  });
}

/** The deployers that may set back an object with these references. One whose settings the input lacks is among them. */
export const revertersOf = (inventory: Inventory, change: ManualChange, references: readonly Reference[]): Reverter[] =>
  reconcilers().flatMap((reconciler) => revertersOfKind(inventory, change, ownersAmong(references), reconciler));

/**
 * It is off while its target has no replicas, unless another object manages it
 * (https://kubernetes.io/docs/tasks/run-application/horizontal-pod-autoscale/#implicit-maintenance-mode-deactivation).
 */
function horizontalReverter(inventory: Inventory, workload: Workload, before: number, wanted: number): Reverter[] {
  const autoscaler = podAutoscalerOf(inventory, workload);
  if (!autoscaler || (wanted === 0 && autoscaler.managedBy === undefined)) return [];
  const replicas = Math.min(autoscaler.maxReplicas, Math.max(autoscaler.minReplicas, before));
  const keepsIncrease = wanted > before && replicas >= wanted;
  return keepsIncrease
    ? []
    : [{ name: `HorizontalPodAutoscaler ${qualifiedName({ ...workload, name: autoscaler.name })}`, controllers: [], replicas }];
}

/** What may set back the replicas of a workload that is scaled to `wanted`. `workload` is as before the plan. */
export function scaleRevertersOf(inventory: Inventory, workload: Workload, wanted: number): Reverter[] {
  const { replicas = 1 } = workload;
  if (wanted === replicas) return [];
  const id = workloadId(workload);
  const deployers = revertersOf(inventory, { object: nameOfEntity(id), isOnlyReplicas: true }, referencesOf(inventory, id));
  const proportional = proportionalAutoscalerOf(inventory, workload);
  return [
    ...deployers.map((deployer) => ({ ...deployer, replicas })),
    ...horizontalReverter(inventory, workload, replicas, wanted),
    ...(proportional ? [{ name: `the autoscaler ${qualifiedName(proportional)}`, controllers: [proportional], replicas }] : []),
  ];
}
