/** Decides whether the repository declares a namespace whole, so that an object without a manifest does not exist there. */
import { type DesiredObject, kindOf, namespaceOf, objectKey } from '../../input/read/desired-object.js';
import { nameOfEntity } from '../../kubernetes/dependencies/entity.js';
import { isSystemNamespace } from '../../kubernetes/platforms/detect.js';
import type { Edge, EntityId } from '../../model/edge.js';
import { listAt, textAt, textsAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { isDeployer } from '../deployer-kinds.js';
import { sidesOf } from './sides.js';
import { mayGenerateObjects, opaqueDeployers } from './unknown-sources.js';

/** People often create these by hand, and controllers copy them between namespaces. */
const isConfiguration = (id: EntityId): boolean => /^(?:Secret|ConfigMap) /.test(id);

/** Whether a binding may let the pods of a namespace create objects. Server-side apply creates them with `patch`. */
function letsPodsCreate(binding: DesiredObject, namespace: string, { head }: ClusterChange): boolean {
  const subjects = kindOf(binding).endsWith('RoleBinding') ? listAt(binding.value, 'subjects') : [];
  const isLocal = kindOf(binding) === 'RoleBinding' && namespaceOf(binding) === namespace;
  if (!isLocal && !subjects.some((subject) => textAt(subject, 'namespace') === namespace)) return false;
  const name = textAt(binding.value, 'roleRef.name') ?? '';
  const isOfCluster = textAt(binding.value, 'roleRef.kind') === 'ClusterRole';
  const role = head.get(isOfCluster ? `ClusterRole ${name}` : objectKey('Role', namespaceOf(binding), name));
  const rules = listAt(role?.value, 'rules');
  return rules.length === 0 || rules.some((rule) => textsAt(rule, 'verbs').some((verb) => /^(?:create|patch|\*)$/.test(verb)));
}

/** Whether an operator, a Gateway, a StatefulSet or a pod may create an object in its namespace. */
function mayBeGenerated(id: EntityId, namespace: string, cluster: ClusterChange): boolean {
  return [...cluster.head].some(([key, object]) => {
    if (letsPodsCreate(object, namespace, cluster)) return true;
    if (nameOfEntity(key).namespace !== namespace || isDeployer(object)) return false;
    const createsClaims = id.startsWith('PersistentVolumeClaim ') && key.startsWith('StatefulSet ');
    return createsClaims || key.startsWith('Gateway ') || mayGenerateObjects(key, object);
  });
}

/** Whether the repository declares others of its kind there, and only the users of a ConfigMap or Secret have its name. */
function wouldBeDeclared(id: EntityId, unresolved: readonly Edge[], cluster: ClusterChange): boolean {
  const { kind, namespace, name } = nameOfEntity(id);
  const hasSibling = [...sidesOf(cluster).after.providers.keys()].some((other) => other.startsWith(`${kind} ${namespace}/`));
  const users = new Set(unresolved.filter(({ to }) => to === id).map(({ from }) => from));
  const isMentioned = ([key, { value }]: readonly [string, DesiredObject]): boolean =>
    !users.has(key) &&
    JSON.stringify(value)
      .split(/\\.|[^\w.-]/)
      .includes(name);
  return hasSibling && ![...cluster.head].some(isMentioned);
}

/** The references to objects that neither the manifests nor a snapshot show, on each side. */
export type Unresolved = Readonly<Record<'before' | 'after', readonly Edge[]>>;

/** Whether an object would have a manifest if it existed. The base is taken to work, so what it refers to and lacks comes from elsewhere. */
export function isInWholeNamespace(id: EntityId, unresolved: Unresolved, cluster: ClusterChange): boolean {
  const { namespace, name } = nameOfEntity(id);
  if (namespace === undefined || namespace === 'default' || isSystemNamespace(namespace) || name === 'default') return false;
  const isCreated = [...cluster.deployers.head.values()].some(({ createsNamespace }) => createsNamespace === namespace);
  if (!isCreated && !cluster.head.has(`Namespace ${namespace}`)) return false;
  // The command that applies a manifest may give it its namespace.
  if (cluster.head.has(id.replace(` ${namespace}/`, ' default/'))) return false;
  const showsOtherSource = ({ to }: Edge): boolean =>
    nameOfEntity(to).namespace === namespace && (isConfiguration(id) || !isConfiguration(to));
  if (unresolved.before.some(showsOtherSource) || opaqueDeployers(id, cluster).length > 0) return false;
  if (mayBeGenerated(id, namespace, cluster)) return false;
  return !isConfiguration(id) || wouldBeDeclared(id, unresolved.after, cluster);
}
