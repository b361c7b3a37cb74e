/** The bindings that a renamed ServiceAccount leaves behind. */
import { uniqueBy } from '../../model/collections.js';
import type { Finding } from '../../model/finding.js';
import { recordsOf, textAt, valueAt } from '../../model/values.js';
import { identified } from '../../model/wording.js';
import { type DesiredObject, isKind, keyOf, kindOf, namespaceOf, objectKey } from '../../input/read/desired-object.js';
import { problem } from '../../input/read/explain/problem.js';
import type { ClusterChange } from '../clusters.js';
import { shortName } from './sides.js';

/** The key of the ServiceAccount that the pods of a workload run as. */
function accountOf(workload: DesiredObject | undefined): string | undefined {
  const pod = valueAt(workload?.value, 'spec.template.spec') ?? valueAt(workload?.value, 'spec.jobTemplate.spec.template.spec');
  const name = textAt(pod, 'serviceAccountName') || textAt(pod, 'serviceAccount') || 'default';
  return workload && pod ? objectKey('ServiceAccount', namespaceOf(workload), name) : undefined;
}

const isBinding = (object: DesiredObject): boolean =>
  ['RoleBinding', 'ClusterRoleBinding'].some((kind) => isKind(object, 'rbac.authorization.k8s.io', kind));

const binds = (binding: DesiredObject, account: string): boolean =>
  recordsOf(binding.value.subjects).some(
    (subject) => objectKey(String(subject.kind), textAt(subject, 'namespace') || namespaceOf(binding), String(subject.name)) === account,
  );

const roleOf = ({ value }: DesiredObject): string => `${textAt(value, 'roleRef.kind')} ${textAt(value, 'roleRef.name')}`;

/** Whether a binding grants the role of another, wherever that other one does. */
const covers = (binding: DesiredObject, other: DesiredObject): boolean =>
  roleOf(binding) === roleOf(other) &&
  (kindOf(binding) === 'ClusterRoleBinding' || (kindOf(other) === 'RoleBinding' && namespaceOf(binding) === namespaceOf(other)));

export function abandonedBindings({ base, head, changed, removals }: ClusterChange): Finding[] {
  const renames = changed.flatMap((key) => {
    const [old, now] = [accountOf(base.get(key)), accountOf(head.get(key))];
    return old && now && old !== now && removals.has(old) ? { key, old, now } : [];
  });
  return uniqueBy(renames, ({ old, now }) => `${old}\n${now}`).flatMap(({ key, old, now }) => {
    const bindings = [...head.values()].filter((object) => isBinding(object) && !removals.has(keyOf(object)));
    const granted = bindings.filter((binding) => binds(binding, now));
    return bindings
      .filter((binding) => binds(binding, old) && !granted.some((other) => covers(other, binding)))
      .map((binding) => {
        const text = `${shortName(keyOf(binding))} still names ${old}, but ${shortName(key)} now runs as ${now}: its new pods lack ${roleOf(binding)}`;
        const place = { ...binding.place, pointer: `${binding.place.pointer}/subjects` };
        const message = identified(text, 'gitops/abandoned-binding', keyOf(binding), now);
        return problem('manifest/dependency-broken', place, message, `does not name ${now}`, 'warning');
      });
  });
}
