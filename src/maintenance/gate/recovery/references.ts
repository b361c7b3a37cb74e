/** What running pods do not need, but their replacements do: deleted objects that are still named, and webhooks without a backend. */
import { entityId, entityKind } from '../../../kubernetes/dependencies/entity.js';
import { firstOf } from '../../../model/list.js';
import { memoize } from '../../../model/memoize.js';
import { type Json, listAt, recordOf, recordsOf, stringOf, textAt } from '../../../model/values.js';
import { groupOf } from '../../../input/read/kubectl/objects.js';
import { clusterObjectOf } from '../../../input/read/kubectl/references/object.js';
import { type ClusterState, idOf, type ListedObject } from '../state.js';
import { type Comparison, type Difference, differenceOf } from './difference.js';
import { countReady, endpointsByService } from './endpoints.js';

const groupOfObject = (content: Json): string => groupOf(stringOf(content.apiVersion));

const neededBy = memoize((content: Json): readonly string[] => {
  const object = clusterObjectOf(content, groupOfObject(content), stringOf(content.kind), () => ({ file: '', pointer: '' }));
  return (
    object?.references.flatMap(({ target, type, optional, reverse, inferred }) =>
      type === 'owner' || optional || reverse || inferred ? [] : target,
    ) ?? []
  );
});

/** The entities of the earlier state that the current one is known to lack. */
function deletedEntities({ before, now }: Comparison): Set<string> {
  const objects = before.all.filter(
    (object) => object.kind !== 'Pod' && object.kind !== 'ConfigMap' && now.lists(object.kind) && !now.find(object),
  );
  const names = Object.keys(recordOf(before.snapshot.names)).flatMap((kind) => {
    const current = new Set(listAt(now.snapshot, `names.${kind}`));
    return current.size === 0
      ? []
      : listAt(before.snapshot, `names.${kind}`).flatMap((name) => (current.has(name) ? [] : `${kind} ${stringOf(name)}`));
  });
  return new Set([
    ...objects.map(({ content, namespace, name }) => entityId(entityKind(groupOfObject(content), stringOf(content.kind)), namespace, name)),
    ...names,
  ]);
}

export function deletedButNeeded(comparison: Comparison): Difference[] {
  const deleted = deletedEntities(comparison);
  const users = new Map<string, ListedObject[]>();
  // A Deployment's old ReplicaSet may name what only the previous revision needed.
  const isLive = ({ kind, metadata, spec }: ListedObject): boolean =>
    kind !== 'Pod' && kind !== 'ReplicaSet.apps' && kind !== 'Job.batch' && metadata.deletionTimestamp == null && spec.replicas !== 0;
  for (const object of deleted.size === 0 ? [] : comparison.now.all.filter(isLive))
    for (const target of new Set(neededBy(object.content)))
      if (deleted.has(target)) users.set(target, [...(users.get(target) ?? []), object]);
  return [...users].map(([id, objects]) => {
    const predicate = `was deleted, but ${firstOf(
      objects.map((object) => object.id),
      3,
    )} still ${objects.length === 1 ? 'needs' : 'need'} it`;
    return { ...differenceOf('reference', { id, place: objects[0]!.place }, 'deleted', predicate, 'blocks'), isShared: true };
  });
}

/** The Service of each webhook that refuses requests because the Service has no ready endpoint, by the webhook's name. */
function failingWebhooks(configuration: ListedObject | undefined, state: ClusterState): Map<string, string> {
  return new Map(
    recordsOf(configuration?.content.webhooks).flatMap(({ name, failurePolicy, clientConfig }) => {
      const [namespace, service] = ['namespace', 'name'].map((field) => textAt(clientConfig, `service.${field}`));
      const id = idOf('Service', namespace, service);
      const isExternal = state.find({ kind: 'Service', id })?.spec.type === 'ExternalName';
      const isDown = service !== undefined && !isExternal && countReady(endpointsByService(state).get(id)) === 0;
      return isDown && failurePolicy !== 'Ignore' ? [[stringOf(name), id] as const] : [];
    }),
  );
}

export const webhookDifferences = ({ before, now }: Comparison): Difference[] =>
  ['Mutating', 'Validating'].flatMap((type) =>
    now.objects(`${type}WebhookConfiguration.admissionregistration.k8s.io`).flatMap((configuration) => {
      const earlier = failingWebhooks(before.find(configuration), before);
      return [...failingWebhooks(configuration, now)].map(([name, service]) => {
        const predicate = `refuses requests: the webhook ${name} fails closed, and ${service} has no ready endpoint`;
        return differenceOf('reference', configuration, name, predicate, earlier.has(name) ? 'there-before' : 'blocks');
      });
    }),
  );
