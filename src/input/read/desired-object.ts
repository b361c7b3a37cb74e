import { entityKind } from '../../kubernetes/dependencies/entity.js';
import { linkedKindOf } from '../../kubernetes/linked-kinds.js';
import { memoize } from '../../model/memoize.js';
import type { Place } from '../../model/place.js';
import type { Parsed } from './fragment.js';
import { groupOf } from './kubectl/objects.js';
import { isRecord, type Json, listAt, recordAt, textAt, valueAt } from '../../model/values.js';

/** A Kubernetes object as a repository declares it, after rendering. */
export interface DesiredObject {
  readonly value: Json;
  /** The document that declares the object. Pointers into the object resolve to the closest line that exists there. */
  readonly place: Place;
  /** Other files that may have contributed to the object: kustomizations, patches, values, templates. */
  readonly inputs: readonly string[];
  /** The deployers that produced the object, such as Applications and HelmReleases, outermost first. */
  readonly owners: readonly string[];
  /** The object was derived from chart values without the chart: only replicas, placement and budgets are known. */
  readonly partial?: true;
  /** The object is that of a dump, so the API server has accepted it. A field that it lacks may have been left out. */
  readonly isObserved?: true;
  /** The deployer does not prune, so the object stays in the cluster when it leaves the repository. */
  readonly retained?: true;
  /** Set on an Application whose ApplicationSet got sample parameters. `guessed`: they may not even have the right form. */
  readonly sample?: 'typical' | 'guessed';
  /**
   * Set on an Application of a cluster generator, whose real destination is not known. With a `selector`, which may be empty, it stands
   * for the Applications of all matching clusters but the exceptions.
   */
  readonly registered?: {
    readonly selector: string | undefined;
    readonly exceptions: readonly string[];
    /** Only the list of a merge generator names the cluster. */
    readonly isListed: boolean;
    /** The list names the cluster only on the other side of the change. */
    readonly isAssumed?: true;
  };
}

type HasValue = Pick<DesiredObject, 'value'>;

export const kindOf = ({ value }: HasValue): string => textAt(value, 'kind') ?? '';
export const nameOf = ({ value }: HasValue): string => textAt(value, 'metadata.name') ?? '';
export const namespaceOf = ({ value }: HasValue): string => textAt(value, 'metadata.namespace') ?? 'default';
export const apiGroupOf = ({ value }: HasValue): string => groupOf(textAt(value, 'apiVersion') ?? '');
export const isKind = (object: HasValue, group: string, kind: string): boolean => kindOf(object) === kind && apiGroupOf(object) === group;

const isArgoRollout = (object: HasValue): boolean =>
  isKind(object, 'argoproj.io', 'Rollout') && valueAt(object.value, 'spec.template') !== undefined;

/** Turns an Argo Rollout with its own template into a Deployment: both own ReplicaSets, so their pods look alike in a snapshot. */
export const asBuiltIn = (object: HasValue): Json =>
  isArgoRollout(object) ? { ...object.value, apiVersion: 'apps/v1', kind: 'Deployment' } : object.value;

export const objectKey = (kind: string, namespace: string | undefined, name: string): string => `${kind} ${namespace ?? 'default'}/${name}`;

/** Identifies an object in its cluster, such as `Deployment shop/web`. Custom resources include their group. */
export const keyOf = ({ value }: HasValue): string => computeKey(value);

const computeKey = memoize((value: Json): string => {
  const object = { value };
  if (isArgoRollout(object)) return objectKey('Deployment', namespaceOf(object), nameOf(object));
  const [kind, group] = [kindOf(object), apiGroupOf(object)];
  const qualified = entityKind(group, kind);
  return isClusterScoped(object) ? `${qualified} ${nameOf(object)}` : objectKey(qualified, namespaceOf(object), nameOf(object));
});

/** Whether the kind is known to have no namespace, without its CustomResourceDefinition. */
export const isClusterScoped = (object: HasValue): boolean =>
  CLUSTER_SCOPED_KINDS.has(entityKind(apiGroupOf(object), kindOf(object))) || linkedKindOf(object.value)?.clusterScoped === true;

/**
 * From `kubectl api-resources --namespaced=false`, and the Gateway API. Helm and kustomize may give these kinds a namespace, which is
 * ignored.
 */
const CLUSTER_SCOPED_KINDS: ReadonlySet<string> = new Set(
  `Namespace Node PersistentVolume StorageClass CSIDriver VolumeSnapshotClass PriorityClass RuntimeClass IngressClass GatewayClass APIService
   CustomResourceDefinition ClusterRole ClusterRoleBinding MutatingWebhookConfiguration ValidatingWebhookConfiguration
   ValidatingAdmissionPolicy ValidatingAdmissionPolicyBinding FlowSchema PriorityLevelConfiguration`.split(/\s+/),
);

export const isWorkload = (object: HasValue): boolean => /^(?:Deployment|StatefulSet|DaemonSet|ReplicaSet) /.test(keyOf(object));

export const isApiObject = (value: unknown): value is Json =>
  isRecord(value) && typeof value.apiVersion === 'string' && typeof value.kind === 'string';

/** The named objects of a file, with lists unpacked. */
export function objectsIn({ file, documents }: Pick<Parsed, 'file' | 'documents'>): DesiredObject[] {
  const unpack = (value: unknown, pointer: string): DesiredObject[] => {
    if (isApiObject(value) && nameOf({ value }) !== '') return [{ value, place: { file, pointer }, inputs: [], owners: [] }];
    return listAt(value, 'items').flatMap((item, index) => unpack(item, `${pointer}/items/${index}`));
  };
  return documents.flatMap((document, index) => unpack(document, `/${index}`));
}

export function withNamespace(object: DesiredObject, namespace: string | undefined): DesiredObject {
  if (namespace === undefined) return object;
  return { ...object, value: { ...object.value, metadata: { ...recordAt(object.value, 'metadata'), namespace } } };
}

export const withDefaultNamespace = (object: DesiredObject, namespace: string | undefined): DesiredObject =>
  textAt(object.value, 'metadata.namespace') === undefined ? withNamespace(object, namespace) : object;

/** A distinct place for a generated object. It is shown at `parent`, because the last token exists in no document. */
export const generatedPlace = (parent: Place, value: Json): Place => ({
  file: parent.file,
  pointer: `${parent.pointer}/#${kindOf({ value })}.${nameOf({ value }).replaceAll('/', '.')}`,
});
