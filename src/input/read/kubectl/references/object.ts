/** Reduces a Kubernetes object to what the dependency graph needs. */
import { entityId, entityKind, isCustomGroup } from '../../../../kubernetes/dependencies/entity.js';
import type { ClusterObject } from '../../../../model/cluster-object.js';
import { lazy } from '../../../../model/memoize.js';
import type { Place } from '../../../../model/place.js';
import type { Json } from '../../../../model/values.js';
import { declarationsOf, toleranceOf } from '../owner-annotations.js';
import { type Details, nameOnly } from './details.js';
import { STORED_MENTIONS, storedMentions } from './mentions.js';
import { ownerReferences, DEPENDS_ON } from './owners.js';
import { isHistory, podDetails } from './workload-state.js';
import { child, childAt, type Cursor, quietCursor, strings, text } from '../../../../model/cursor.js';
import type { Owner } from '../owner.js';
import { builtInKinds } from '../kinds.js';
import { advertisedAddressOf } from '../static-pods.js';
import { customResourceDetails } from './custom-resources.js';

const byKind = lazy(
  () =>
    new Map(
      builtInKinds()
        .filter(({ details }) => details)
        .map((one) => [entityKind(one.group, one.kind), one]),
    ),
);

/** Whether more than the name of such objects is read. */
export const hasDetails = (group: string, kind: string): boolean =>
  (byKind().get(entityKind(group, kind))?.details ?? nameOnly) !== nameOnly;

/** Undefined for objects that nothing relies on, and for pods. Of a Secret, only the metadata is looked at. */
export function clusterObjectOf(value: Json, group: string, plainKind: string, at: () => Place): ClusterObject | undefined {
  const kind = entityKind(group, plainKind);
  const declared = byKind().get(kind);
  const read = declared?.details ?? (isCustomGroup(group) ? customResourceDetails : undefined);
  const object = quietCursor(value);
  const metadata = read && child(object, 'metadata');
  const name = text(metadata, 'name');
  if (!read || !metadata || name === undefined || isHistory(value, kind)) return undefined;
  const namespace = declared?.clusterScoped ? undefined : (text(metadata, 'namespace') ?? (declared && 'default'));
  const details = read(object, namespace ?? 'default', name);
  const owners = ownerReferences(metadata, plainKind, namespace, name);
  const labels = details.containers && strings(metadata, 'labels');
  return complete(object, { kind, group, namespace, name }, labels ? { ...details, labels } : details, owners, at());
}

/** A pod stands for its owner, or for itself if it has none or is a static Pod. */
export function podObjectOf(value: Json, owner: Owner, at: Place): ClusterObject {
  const object = quietCursor(value);
  const metadata = child(object, 'metadata')!;
  const namespace = text(metadata, 'namespace') ?? 'default';
  const details = podDetails(owner.kind, undefined, object, namespace);
  if (owner.kind === 'Pod') {
    const node = text(child(object, 'spec'), 'nodeName');
    const owners = ownerReferences(metadata, 'Pod', namespace, owner.name);
    const advertises = advertisedAddressOf(child(object, 'spec'));
    const own = { ...details, ...(node && { node }), ...(advertises && { advertises }) };
    return complete(object, { ...owner, group: '', namespace }, own, owners, at);
  }
  // Each pod has its own claims: they are read from the pods.
  const references = details.references?.filter(({ type }) => type !== 'storage') ?? [];
  return complete(object, { ...owner, group: '', namespace }, { ...details, references, fromPod: true }, [], at);
}

type Identity = Pick<ClusterObject, 'kind' | 'group' | 'name'> & { readonly namespace: string | undefined };

function complete(object: Cursor, identity: Identity, details: Details, owners: ClusterObject['references'], at: Place): ClusterObject {
  const { kind, group, namespace, name } = identity;
  const declared = text(childAt(object, 'metadata.annotations'), DEPENDS_ON);
  const tolerates = toleranceOf(object.value);
  const facts = details.containers && declarationsOf(object.value);
  return {
    id: entityId(kind, namespace, name),
    kind,
    group,
    ...(namespace !== undefined && { namespace }),
    name,
    ...details,
    ...(!details.fromPod && text(child(object, 'metadata'), 'deletionTimestamp') !== undefined && { isBeingDeleted: true }),
    references: details.references ? [...details.references, ...owners] : owners,
    ...(STORED_MENTIONS in object.value && { mentions: storedMentions(object) }),
    ...(declared && { dependsOn: declared.split(/[,\n]/).flatMap((item) => item.trim() || []) }),
    ...(facts && { declared: facts }),
    ...(tolerates && { tolerates }),
    at,
  };
}
