/** When Argo CD sets a live object back (argoproj/argo-cd `docs/user-guide/auto_sync.md`). */
import type { EntityName } from '../../../model/edge.js';
import type { ManualChange, Reconciler } from '../../../kubernetes/reverts/reconciler.js';
import { type Json, listAt, textAt, valueAt } from '../../../model/values.js';

/** A name or a namespace that an item omits matches any. */
const matches = (item: unknown, { kind, name, namespace }: EntityName): boolean =>
  textAt(item, 'kind') === kind && (textAt(item, 'name') ?? name) === name && (textAt(item, 'namespace') ?? namespace) === namespace;

const ignoresReplicas = (application: Json, object: EntityName): boolean =>
  listAt(application, 'spec.ignoreDifferences').some(
    (item) => textAt(item, 'group') === 'apps' && matches(item, object) && listAt(item, 'jsonPointers').includes('/spec/replicas'),
  );

function leavesAlone(application: Json, { object, isOnlyReplicas }: ManualChange): boolean {
  // A copy without a source has been trimmed.
  if ((valueAt(application, 'spec.source') ?? valueAt(application, 'spec.sources')) === undefined) return false;
  const automated = valueAt(application, 'spec.syncPolicy.automated');
  const heals = valueAt(automated, 'selfHeal') === true && valueAt(automated, 'enabled') !== false;
  return !heals || (isOnlyReplicas && ignoresReplicas(application, object));
}

export const SELF_HEAL: Reconciler = {
  group: 'argoproj.io',
  kind: 'Application',
  title: 'Argo CD Application',
  controller: /application-controller$/,
  leavesAlone,
  lists: (application, object) => listAt(application, 'status.resources').some((item) => matches(item, object)),
  isResumedByOwner: true,
};
