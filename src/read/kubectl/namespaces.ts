import type { LabelMap } from '../../kubernetes/selector.js';
import { recordAt } from '../../model/values.js';
import { child, placeAt, strings, text } from '../../model/cursor.js';
import { type Draft, given } from './draft.js';
import type { KubeObject } from './objects.js';
import type { Kind } from './kind.js';

/** The kube-system namespace is never recreated, so its uid identifies the cluster. */
function readNamespace(object: KubeObject, draft: Draft): void {
  const metadata = child(object.cursor, 'metadata');
  const name = text(metadata, 'name');
  if (name !== undefined) draft.namespaceLabels.set(name, strings(metadata, 'labels') ?? {});
  const uid = text(metadata, 'uid');
  if (uid !== undefined && metadata!.value.name === 'kube-system') draft.once.systemUid.push(given(uid, placeAt(metadata!, 'uid')));
}

export const NAMESPACES: Kind = {
  group: '',
  kind: 'Namespace',
  plural: 'namespaces',
  fields: {},
  read: readNamespace,
  details: ({ value }) => ({ labels: recordAt(value, 'metadata.labels') as LabelMap }),
  clusterScoped: true,
  provesAbsence: true,
};
