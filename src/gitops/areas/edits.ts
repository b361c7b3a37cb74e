/** Decides whether the unjudged edit of an object concerns only an application. */
import { type DesiredObject, isWorkload, kindOf, nameOf, namespaceOf } from '../../input/read/desired-object.js';
import { linkedKindOf } from '../../kubernetes/linked-kinds.js';
import { listAt, numberAt, textAt, valueAt, valuesAt } from '../../model/values.js';
import type { ClusterChange } from '../clusters.js';
import { unjudgedFields } from '../desired/judged-fields.js';
import { textsIn } from '../desired/values.js';
import { hasDigest, replacedKey } from '../generated-names.js';
import { usesGatedLimit } from '../merge/merge.js';
import { isOpaque } from '../merge/removals.js';
import { storedChanges } from '../merge/sides.js';
import { opaqueDeployers } from '../merge/unknown-sources.js';
import { affectedData } from '../merge/volumes.js';
import { newWebhookCycle } from '../merge/webhook-cycles.js';
import { areaOf, deploysInfrastructure } from './cluster.js';
import { lossOfNodes } from './nodes.js';
import { areaOfField, podSpecOf } from './objects.js';

/** A new object of these kinds does nothing until another one names it. RBAC only adds permissions. */
const INERT = /^(?:(?:Cluster)?Role(?:Binding)?|ServiceAccount|Gateway(?:Class)?|RuntimeClass|PersistentVolume(?:Claim)?) /;
/** These restrict only their own namespace. */
const RESTRICTING = /^(?:NetworkPolicy|ResourceQuota|LimitRange) /;

function isInertAddition(cluster: ClusterChange, key: string): boolean {
  if (!RESTRICTING.test(key)) return INERT.test(key) || linkedKindOf(cluster.head.get(key)!.value)?.isInert === true;
  const namespace = namespaceOf(cluster.head.get(key)!);
  const existing = [...cluster.base.values(), ...(cluster.snapshot?.objects ?? [])];
  const isNew = cluster.head.has(`Namespace ${namespace}`) && !cluster.base.has(`Namespace ${namespace}`);
  return isNew && !existing.some((object) => namespaceOf(object) === namespace);
}

const REFERENCED = /(?:ConfigMap|Secret|Service|ServiceAccount)$/;

/** Whether a deployment that was not rendered may use a deleted object, as far as its namespace, values and name show. */
function mayHaveUnknownUser(cluster: ClusterChange, key: string): boolean {
  const old = cluster.base.get(key)!;
  if (!REFERENCED.test(kindOf(old))) return false;
  return opaqueDeployers(key, cluster).some(({ charts, object }) => {
    if (charts.length > 0) return charts.some(({ name, values }) => nameOf(old).startsWith(name) || textsIn(values).has(nameOf(old)));
    if (hasDigest(key)) return false;
    const target = textAt(object?.value, 'spec.targetNamespace') ?? textAt(object?.value, 'spec.destination.namespace');
    return target === undefined || target === namespaceOf(old);
  });
}

/** Whether it is unknown if the deletion of an object deletes data. */
const mayDeleteData = (cluster: ClusterChange, key: string): boolean =>
  isOpaque(key, cluster) || affectedData([key], cluster)?.outcome === 'at-risk';

export function editsOnlyApplication(cluster: ClusterChange, key: string): boolean {
  const old = cluster.base.get(key);
  const now = cluster.head.get(key);
  const replaced = replacedKey(cluster, key);
  if (replaced !== undefined && areaOf(cluster, replaced)) return false;
  if (!old) return isInertAddition(cluster, key) || areaOf(cluster, key) === undefined;
  if (areaOf(cluster, key) || usesGatedLimit(cluster, key) || newWebhookCycle(cluster, key)) return false;
  const changes = storedChanges(cluster, key);
  if (!now) {
    const mayOwnVolumes = !podSpecOf(old) && changes.some((path) => areaOfField(old, path) === 'storage');
    return !mayOwnVolumes && !mayHaveUnknownUser(cluster, key) && !mayDeleteData(cluster, key);
  }
  const { unknown, needSnapshot } = unjudgedFields(now, changes);
  return ![...unknown, ...(cluster.snapshot ? [] : needSnapshot)].some((path) => areaOfField(now, path));
}

const portsOf = ({ value }: DesiredObject): string[] =>
  listAt(value, 'spec.ports').map((port) => `${String(valueAt(port, 'port'))}/${textAt(port, 'protocol') ?? 'TCP'}`);

/** The ConfigMaps and Secrets that pods take as a whole, of which no other field shows the loss. */
function sourceCountOf(object: DesiredObject): number {
  const pod = podSpecOf(object);
  return ['containers.envFrom', 'initContainers.envFrom', 'imagePullSecrets'].flatMap((path) => valuesAt(pod, path)).length;
}

/** In seconds. The default is that of https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination. */
const graceOf = (object: DesiredObject): number => numberAt(podSpecOf(object), 'terminationGracePeriodSeconds') ?? 30;

/** What an edit takes from an object, in fields of which only other effects are judged. */
function lossOfObject(cluster: ClusterChange, key: string, old: DesiredObject, now: DesiredObject): string | undefined {
  if (kindOf(now) === 'Service' && portsOf(old).some((port) => !portsOf(now).includes(port))) return 'the clients of its former port';
  if (sourceCountOf(now) < sourceCountOf(old)) return 'what its pods do without a former ConfigMap or Secret';
  if (isWorkload(now) && graceOf(now) < graceOf(old)) return 'what its pods cannot finish in a shorter grace period';
  return lossOfNodes(cluster, key);
}

/** The area is asked for last, because finding it visits every object of the cluster. */
function lossOfPart(cluster: ClusterChange, key: string, old: DesiredObject, now: DesiredObject): string | undefined {
  const loss = lossOfObject(cluster, key, old, now);
  return loss !== undefined && areaOf(cluster, key) ? loss : undefined;
}

/** What remains unknown when a part is started, reduced, stopped or deleted. For an application, the rollout is all that is judged. */
export function whyPartIsUnjudged(cluster: ClusterChange, key: string): string | undefined {
  const old = cluster.base.get(key);
  const now = cluster.head.get(key);
  const object = (now ?? old)!;
  const kind = kindOf(object);
  if (!now && mayDeleteData(cluster, key)) return `${kind}: whether data is deleted with it`;
  const acts = podSpecOf(object) !== undefined || (kind.endsWith('WebhookConfiguration') && !cluster.snapshot);
  if (!old && acts && areaOf(cluster, key)) return `${kind}: what it does to the cluster`;
  const loss = newWebhookCycle(cluster, key) ?? (old && now && lossOfPart(cluster, key, old, now));
  if (loss !== undefined) return `${kind}: ${loss}`;
  if (!old) return undefined;
  const isStopped = valueAt(now?.value, 'spec.replicas') === 0 && valueAt(old.value, 'spec.replicas') !== 0;
  const isDeleted = !now && (acts || /^(?:Service|ConfigMap|Secret|Namespace|CustomResourceDefinition)$/.test(kind));
  return (isStopped || isDeleted) && areaOf(cluster, key) ? `${kind}: what the cluster loses without it` : undefined;
}

/** Whether a deployer takes values or variables from a Secret or ConfigMap of this name. */
export const isInputOfDeployer = ({ deployers }: ClusterChange, name: string): boolean =>
  [...deployers.head.values()].some(({ object }) =>
    ['spec.valuesFrom', 'spec.postBuild.substituteFrom'].some((path) =>
      listAt(object?.value, path).some((one) => textAt(one, 'name') === name),
    ),
  );

/** The fields of a deployer that decide when and how its objects are applied, and not which ones. */
const DELIVERY = /^(?:dependsOn|suspend|ignoreDifferences|syncPolicy\.syncOptions|(?:install|upgrade)\.\w+)$/;

/** The same decision for a deployer or a source. `fields` are the changed paths below `spec` whose effect is unknown. */
export function deliversOnlyApplication(clusters: readonly ClusterChange[], key: string, fields: readonly string[]): boolean {
  return fields.every((path) => DELIVERY.test(path)) && !clusters.some((cluster) => deploysInfrastructure(cluster, key));
}
