/** What may create or use an object although no rendered manifest shows it. */
import { nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import { type EntityId } from '../../model/edge.js';
import { isSystemNamespace } from '../../kubernetes/platforms/detect.js';
import type { Edge } from '../../model/edge.js';
import { isEqual, textAt } from '../../model/values.js';
import { generatedSecretsOf } from '../../kubernetes/linked-kinds.js';
import { type DesiredObject, namespaceOf, objectKey } from '../../input/read/desired-object.js';
import type { ClusterChange } from '../clusters.js';
import type { Deployer } from '../delivery.js';
import { isFluxSource } from '../external-changes.js';
import { HEALTH_CHECKS } from './link-needs.js';
import { shortName } from './sides.js';

/** What decides the objects of a deployer. The files that hold the values do not. */
const settingsOf = ({ object, charts }: Deployer): unknown => [object?.value, charts.map((chart) => ({ ...chart, valuesFiles: [] }))];

/** The deployers with unknown contents that may deploy to the namespace of an entity. */
export function opaqueDeployers(id: EntityId, { deployers }: ClusterChange): Deployer[] {
  const { namespace } = nameOfEntity(id);
  return [...deployers.head.values()].filter(
    ({ rendering, charts }) =>
      rendering === 'partial' && (charts.length === 0 || namespace === undefined || charts.some((chart) => chart.namespace === namespace)),
  );
}

/** Whether something that was not rendered may declare an entity. An encrypted file is no reason to expect any particular name. */
export function mayBeUnrendered(id: EntityId, cluster: ClusterChange): boolean {
  const hidesOnlyEncrypted = (deployer: Deployer): boolean => {
    const omissions = cluster.gaps.head.filter(({ owner, hasAllObjects }) => owner === deployer.id && !hasAllObjects);
    return omissions.length > 0 && omissions.every(({ isEncrypted }) => isEncrypted);
  };
  return !opaqueDeployers(id, cluster).every(hidesOnlyEncrypted);
}

/** The Flux objects that no controller generates. Installing Flux creates those that are named flux-system. */
const ALWAYS_DECLARED = /^(?:Kustomization|HelmRelease|\w+Repository|Bucket)\.\w+\.toolkit\.fluxcd\.io (?!.*\/flux-system$)/;

/** Whether a Kustomization deploys only what was rendered, and nothing that an operator may expand. */
function deploysOnlyKnownObjects(id: string, { deployers, head }: ClusterChange): boolean {
  const own = [...deployers.head.values()].filter((deployer) => deployer.id === id || deployer.object?.owners.includes(id));
  const isCustom = (key: string): boolean => shortName(key) !== key && !key.includes('.fluxcd.io ');
  const hasCustom = [...head].some(([key, { owners }]) => isCustom(key) && owners.includes(id));
  return own.every(({ rendering }) => rendering === 'complete') && !hasCustom;
}

/** Whether a target that is not found would have a manifest if it existed, even for a new reference. */
export function lacksManifest({ from, to, via }: Edge, cluster: ClusterChange): boolean {
  if (!ALWAYS_DECLARED.test(to) && via !== HEALTH_CHECKS) return false;
  const { kind, namespace, name } = nameOfEntity(to);
  // The command that applies a manifest may give it its namespace.
  const isOpen = (key: string): boolean => cluster.head.has(key) && !textAt(cluster.head.get(key)!.value, 'metadata.namespace');
  if (isOpen(from) || isOpen(objectKey(kind, undefined, name)) || cluster.gaps.head.some((gap) => gap.kind !== 'skipped')) return false;
  // A repository without any source is a part of an installation that is declared elsewhere.
  if (to.includes('.source.toolkit.') && ![...cluster.head.values()].some(isFluxSource)) return false;
  if (to.includes('.fluxcd.io ')) return ALWAYS_DECLARED.test(to);
  const hasChart = opaqueDeployers(to, cluster).some(({ charts }) => charts.length > 0);
  return !hasChart && !isSystemNamespace(namespace ?? '') && deploysOnlyKnownObjects(from, cluster);
}

/** Whether the controller of a custom resource may create objects that no manifest shows. */
export const mayGenerateObjects = (key: string, { value }: DesiredObject): boolean =>
  shortName(key) !== key && !key.includes('.fluxcd.io ') && generatedSecretsOf(value) === undefined;

/** A changed chart that was not rendered, or a changed custom resource, whose unknown output may include the entity. */
export function possibleSource(id: EntityId, cluster: ClusterChange): string | undefined {
  const deployer = opaqueDeployers(id, cluster).find((now) => {
    const old = cluster.deployers.base.get(now.id);
    return !old || !isEqual(settingsOf(old), settingsOf(now));
  });
  if (deployer) return deployer.id;
  return cluster.changed.find((key) => {
    const object = cluster.head.get(key);
    const isOpaque = object && mayGenerateObjects(key, object);
    return isOpaque && (namespaceOf(object) === nameOfEntity(id).namespace || /^Cluster[A-Z]/.test(key));
  });
}
