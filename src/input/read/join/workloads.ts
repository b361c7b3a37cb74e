import { append } from '../../../model/collections.js';
import { definedFields, isEqual, pick } from '../../../model/values.js';
import { distinctBudgets } from './distinct-budgets.js';
import { withNamespaceLabels } from './namespaces.js';
import { findByLabels, matchesLabelSelector } from '../../../kubernetes/selector.js';
import { hasNoScale, isRelative } from '../../../kubernetes/disruption-budget.js';
import { observedStartOf } from '../../../kubernetes/start-times.js';
import { placeOf } from '../../../model/place.js';
import { identified } from '../../../model/wording.js';
import type { ListedBudget, ListedPod } from '../fragment.js';
import { POD_FACT_NAMES } from '../kubectl/pod-facts.js';
import { mergeSources, type InputSource, type Subject } from '../merge.js';
import { type Cluster, listed, withInferred } from './facts.js';
import { workloadPods } from './pods.js';
import { evidence } from '../../../model/remarks.js';
import { TERMINAL_PHASES, type Budget, type Workload } from '../../../model/inventory.js';
import { withBoundVolumes } from './volumes.js';
import { amountsOf, resourcesOf } from '../../../kubernetes/quantity.js';
import { qualifiedName } from '../../../model/resource.js';
import { reportMiscountedBudgets } from './budget-counts.js';

const keyOf = (namespace: string | undefined, kind: string | undefined, name: string): string => `${namespace ?? ''}/${kind ?? ''}/${name}`;

/**
 * The workloads of a cluster with their pods and budgets. A workload that is not listed is derived from its pods. A pod without an owner is
 * a workload of kind Pod, which a drain deletes for good. Static Pods are not workloads.
 */
export function joinWorkloads(cluster: Cluster): Workload[] {
  const sources = new Map<string, InputSource<Workload>[]>();
  const byName = new Map<string, string[]>();
  for (const written of [false, true]) {
    for (const fragment of cluster.fragments) {
      if ((fragment.authority === 'written') !== written) continue;
      for (const workload of fragment.workloads ?? []) {
        const key = (written ? resolve(workload, byName) : undefined) ?? keyOf(workload.namespace, workload.kind, workload.name);
        if (!sources.has(key)) append(byName, workload.name, key);
        append(sources, key, { value: workload, written });
      }
    }
  }
  const pods = withDeployments(podsByOwner(cluster), sources);
  const alone = new Map(pods);
  const workloads: Workload[] = [];
  for (const [key, said] of sources) {
    const own = pods.get(key);
    alone.delete(key);
    const { kind, namespace, name } = said[0]!.value;
    const subject = { kind: kind ?? 'workload', name: namespace ? `${namespace}/${name}` : name };
    const merged = own ? withPods(subject, said, own, cluster) : mergeSources(subject, said, cluster.remarks);
    // Its status confirms that the dump has not left its pods out.
    if (merged.pods === undefined && merged.readyReplicas === 0 && merged.replicas !== 0 && pods.size > 0) {
      workloads.push({ ...merged, pods: [] });
      continue;
    }
    const completed = own ? withFactsOfPods(merged, said, own) : merged;
    workloads.push(own && !said.some(({ written, value }) => written && value.requests) ? asking(completed, own) : completed);
  }
  for (const own of alone.values()) workloads.push({ ...ofPods(own), ...unlistedDaemonSet(own, cluster) });
  const podsOf: PodsOf = ({ namespace, kind, name }) => pods.get(keyOf(namespace, kind, name)) ?? [];
  const timed = withRevisions(workloads, cluster).map((workload) => withStartTime(workload, podsOf(workload), cluster));
  return withBudgets(withBoundVolumes(withNamespaceLabels(timed, cluster), podsOf, cluster), podsOf, cluster);
}

function withRevisions(workloads: readonly Workload[], cluster: Cluster): Workload[] {
  const byOwner = Map.groupBy(listed(cluster, 'revisions'), ({ namespace, deployment }) => keyOf(namespace, 'Deployment', deployment));
  return workloads.map((workload) => {
    const revisions = byOwner.get(keyOf(workload.namespace, workload.kind, workload.name));
    return revisions ? { ...workload, revisions } : workload;
  });
}

function withStartTime(workload: Workload, pods: readonly ListedPod[], { fragments }: Cluster): Workload {
  const timed = pods.filter(({ start }) => start);
  if (timed.length === 0 && !pods.some(({ hasStatuses }) => hasStatuses)) return workload;
  const nodeReady = (node = '') => fragments.findLast(({ readySince }) => readySince?.has(node))?.readySince!.get(node);
  const observed = observedStartOf(timed.map(({ start, node }) => ({ ...start!, nodeReady: nodeReady(node) })));
  return {
    ...workload,
    hasContainerStatuses: true,
    ...(observed && { observedStart: { ...observed, place: placeOf(timed[0]!, 'ready') } }),
  };
}

function withPods(subject: Subject, sources: readonly InputSource<Workload>[], pods: ListedPod[], { remarks }: Cluster): Workload {
  const { value } = sources[0]!;
  const place = placeOf(pods[0]!);
  // One source without pods, as in every dump, leaves nothing to reconcile.
  if (sources.length === 1 && value.pods === undefined) return { ...value, pods, at: withInferred(value.at, 'pods', place) };
  const listing: Workload = { name: value.name, pods, at: withInferred(place, 'pods', place) };
  return mergeSources(subject, [...sources, { value: listing, written: false }], remarks);
}

/** Adds what only the pods show: all that an inventory entry leaves out, or the node constraints that admission adds to a template. */
function withFactsOfPods(workload: Workload, sources: readonly InputSource<Workload>[], pods: readonly ListedPod[]): Workload {
  if (sources.every(({ written }) => written)) return { ...ofPods(pods), ...workload };
  const pod = pods[0]!;
  // A second source may be an edit of the template. The pods of a DaemonSet get the affinity for their own node.
  if (sources.length > 1 || workload.kind === 'DaemonSet' || !(pod.nodeSelector ?? pod.nodeAffinity)) return workload;
  const admitted = definedFields({
    nodeSelector: pod.nodeSelector && { ...pod.nodeSelector, ...workload.nodeSelector },
    nodeAffinity: workload.nodeAffinity ?? pod.nodeAffinity,
  });
  const hasThem = (one: Workload | ListedPod): boolean =>
    isEqual(one.nodeSelector, admitted.nodeSelector) && isEqual(one.nodeAffinity, admitted.nodeAffinity);
  return !hasThem(workload) && pods.every(hasThem) ? { ...workload, ...admitted, ...pick(pod, ['tolerations']) } : workload;
}

type PodsOf = (workload: Workload) => readonly ListedPod[];

/** A workload whose pods ask for what they were seen to: admission adds sidecars and defaults to what the template says. */
function asking(workload: Workload, pods: readonly ListedPod[]): Workload {
  const pod = typicalPodOf(pods);
  const { leastRequests, priority } = pod;
  // A replacement is created from the template, which a resize does not change.
  const requests = leastRequests && workload.requests ? largerRequests(workload.requests, leastRequests) : pod.requests;
  const prior = priority !== undefined && workload.priority === undefined ? { ...workload, priority } : workload;
  if (!requests || areSameRequests(workload.requests, requests)) return prior;
  return { ...prior, requests, at: { ...workload.at, fields: { ...workload.at.fields, requests: placeOf(pod, 'requests') } } };
}

/** The first pod that is not being resized, if there is one. */
const typicalPodOf = (pods: readonly ListedPod[]): ListedPod => pods.find(({ leastRequests }) => !leastRequests) ?? pods[0]!;

function largerRequests(...lists: NonNullable<Workload['requests']>[]): Workload['requests'] {
  const ascending = lists.flatMap((list) => Object.entries(amountsOf(list))).sort(([, a], [, b]) => a - b);
  return resourcesOf(Object.fromEntries(ascending));
}

const areSameRequests = (a: Workload['requests'], b: NonNullable<Workload['requests']>): boolean =>
  a !== undefined && Object.keys(a).length === Object.keys(b).length && Object.keys(a).every((name) => a[name] === b[name]);

/** A written workload without namespace or kind is the only one of its name. */
function resolve({ name, namespace, kind }: Workload, byName: ReadonlyMap<string, readonly string[]>): string | undefined {
  const fits = (byName.get(name) ?? []).filter((key) => {
    const [ns = '', k = ''] = key.split('/');
    return (namespace === undefined || ns === '' || ns === namespace) && (kind === undefined || k === '' || k === kind);
  });
  return fits.length === 1 ? fits[0] : undefined;
}

const podsByOwner = (cluster: Cluster): ReadonlyMap<string, ListedPod[]> =>
  Map.groupBy(workloadPods(cluster), ({ namespace, owner, name }) => keyOf(namespace, owner?.kind ?? 'Pod', owner?.name ?? name));

/**
 * What a DaemonSet is that only its pods name. A snapshot lists every DaemonSet. Any other dump may cover only some namespaces, so it must
 * list another DaemonSet of this namespace beside its pods, or the pods must be terminating, as they are once the garbage collector has noticed.
 */
function unlistedDaemonSet(pods: readonly ListedPod[], { fragments }: Cluster): Pick<Workload, 'deleted'> {
  const { owner, unmanaged, ownerGroup, namespace } = pods[0]!;
  if (owner?.kind !== 'DaemonSet' || unmanaged || ownerGroup !== undefined) return {};
  const isTerminating = pods.every(({ terminating }) => terminating);
  const isDeleted = fragments.some(
    ({ listedKinds, workloads = [], pods: dumped = [] }) =>
      listedKinds?.includes('DaemonSet') ||
      workloads.some((one) => one.kind === 'DaemonSet' && (isTerminating || (one.namespace === namespace && dumped.length > 0))),
  );
  return isDeleted ? { deleted: true } : {};
}

/**
 * The alphabet of hashes in the names of ReplicaSets: no vowels, and nothing that reads like one (kubernetes `apimachinery/pkg/util/rand`,
 * SafeEncodeString).
 */
const HASHED = /^ReplicaSet\/(.+)-[bcdfghjklmnpqrstvwxz2456789]{1,10}$/;

/**
 * Without a listed ReplicaSet or a pod-template-hash, pods belong to the Deployment of their namespace that their ReplicaSet is named
 * after.
 */
function withDeployments(owners: ReadonlyMap<string, ListedPod[]>, known: ReadonlyMap<string, unknown>): Map<string, ListedPod[]> {
  const joined = new Map<string, ListedPod[]>();
  for (const [key, pods] of owners) {
    const [namespace = ''] = key.split('/', 1);
    const name = known.has(key) ? undefined : HASHED.exec(key.slice(namespace.length + 1))?.[1];
    const deployment = name === undefined ? key : keyOf(namespace, 'Deployment', name);
    const owner = known.has(deployment) ? deployment : key;
    joined.set(owner, [...(joined.get(owner) ?? []), ...pods]);
  }
  return joined;
}

/** Labels that differ from one pod of a workload to the next. */
const OWN_LABELS =
  /^(pod-template-hash|controller-revision-hash|pod-template-generation|statefulset\.kubernetes\.io\/pod-name|apps\.kubernetes\.io\/pod-index)$/;
const POD_FIELDS = { pods: '', kind: 'metadata/ownerReferences', name: 'metadata/ownerReferences', budget: 'metadata/labels' } as const;

function ofPods(pods: readonly ListedPod[]): Workload {
  const first = typicalPodOf(pods);
  const { file, pointer } = first.at;
  // What differs from pod to pod is its own name, or what it does just now: the primary of a database.
  const isCommon = ([label, value]: [string, string]) => !OWN_LABELS.test(label) && pods.every((pod) => pod.labels?.[label] === value);
  const labels = first.labels && Object.fromEntries(Object.entries(first.labels).filter(isCommon));
  return {
    name: first.owner?.name ?? first.name,
    namespace: first.namespace,
    kind: first.owner?.kind ?? 'Pod',
    ...(first.owner === undefined && { replicas: 1 }),
    ...(first.ownerGroup !== undefined && { apiGroup: first.ownerGroup }),
    ...(first.recreated && { recreated: true }),
    pods: [...pods],
    ...(labels && { labels }),
    ...pick(first, POD_FACT_NAMES),
    at: { file, pointer, fields: { ...first.at.fields, ...(first.owner && POD_FIELDS), pods: { file, pointer } } },
  };
}

/** Each workload with the budget whose selector matches its pods in its own namespace. */
function withBudgets(workloads: readonly Workload[], podsOf: PodsOf, cluster: Cluster): Workload[] {
  const all = [...Map.groupBy(distinctBudgets(cluster), ({ namespace }) => namespace).values()].flat();
  if (all.length === 0) return [...workloads];
  const finished = finishedOfJobs(cluster);
  const used = new Set<ListedBudget>();
  // One object for every workload that a budget selects: it counts their pods together.
  const budgets = new Map<ListedBudget, Budget>();
  const budgetFor = (listed: ListedBudget): Budget => budgets.getOrInsertComputed(listed, () => budgetOf(listed, finished));
  const selecting = new Map<Workload, ListedBudget[]>();
  for (const budget of all) for (const workload of selectedBy(budget, workloads)) append(selecting, workload, budget);
  const result = workloads.map((workload) => {
    const fits = selecting.get(workload) ?? [];
    for (const budget of fits) used.add(budget);
    if (fits.length === 0) return workload;
    if (fits.length > 1) reportTwo(workload, fits, cluster);
    if (workload.budget) return workload;
    const others = fits.slice(1).map(({ name }) => name);
    const budget = others.length > 0 ? { ...budgetOf(fits[0]!, finished), others } : budgetFor(fits[0]!);
    return { ...workload, budget, at: withInferred(workload.at, 'budget', placeOf(fits[0]!)) };
  });
  reportMiscountedBudgets(selecting, workloads, cluster);
  const idle = all.filter((budget) => budget.selector && !used.has(budget));
  if (workloads.length === 0 || idle.length === 0) return result;
  const guarded = result.map((workload) => {
    const pods = podsOf(workload);
    const roles = idle.flatMap((budget) => {
      const own =
        budget.namespace === workload.namespace ? pods.filter(({ labels = {} }) => matchesLabelSelector(labels, budget.selector!)) : [];
      if (own.length === 0) return [];
      used.add(budget);
      return [{ ...budgetOf(budget, finished), pods: own.map(({ name }) => name) }];
    });
    return roles.length === 0 ? workload : { ...workload, roleBudgets: roles };
  });
  for (const budget of idle) if (!used.has(budget)) reportIdle(budget, workloads, cluster);
  return guarded;
}

/** Pods that have ended and that their Jobs keep (`successfulJobsHistoryLimit` of a CronJob: three). */
const finishedOfJobs = (cluster: Cluster): readonly ListedPod[] =>
  listed(cluster, 'pods').filter(
    ({ phase, owner, node }) => TERMINAL_PHASES.has(phase ?? '') && node !== undefined && hasNoScale(owner?.kind),
  );

function selectedBy({ namespace, selector }: ListedBudget, workloads: readonly Workload[]): Workload[] {
  if (!selector) return [];
  return findByLabels(workloads, namespace, selector.matchLabels).filter(
    (workload) => workload.namespace === namespace && workload.labels && matchesLabelSelector(workload.labels, selector),
  );
}

function budgetOf(listed: ListedBudget, finished: readonly ListedPod[]): Budget {
  const { name, namespace, selector, minAvailable, maxUnavailable, unhealthyPodEvictionPolicy, syncFailed, perNode, at } = listed;
  const own = isRelative(listed)
    ? findByLabels(finished, namespace, selector?.matchLabels).filter(
        (pod) => pod.namespace === namespace && selector && matchesLabelSelector(pod.labels ?? {}, selector),
      )
    : [];
  return {
    name,
    // Where finished pods are why it fails, it does no longer once they are gone.
    ...(own.length > 0 ? { finishedOn: [...new Set(own.map(({ node }) => node!))] } : syncFailed && { syncFailed }),
    ...definedFields({ minAvailable, maxUnavailable, unhealthyPodEvictionPolicy, perNode }),
    at,
  };
}

/**
 * The eviction API answers 500 for a pod with two budgets
 * (https://kubernetes.io/docs/concepts/scheduling-eviction/api-eviction/#how-api-initiated-eviction-works).
 */
function reportTwo(workload: Workload, budgets: readonly ListedBudget[], { remarks }: Cluster): void {
  const names = budgets.map((budget) => budget.name).join(' and ');
  remarks.add({
    rule: 'input/contradiction',
    severity: 'warning',
    key: 'two budgets',
    irrelevant: 'the refused evictions are simulated',
    subject: `${workload.namespace}/${workload.name}`,
    message: identified(
      `PodDisruptionBudgets ${names} both select the pods of ${workload.namespace}/${workload.name}: the API refuses to evict pods with more than one budget; only the limits of ${budgets[0]!.name} are read`,
      'overlapping-budgets',
      names,
      String(workload.namespace),
      workload.name,
      budgets[0]!.name,
    ),
    many: (count, subjects) =>
      identified(
        `the pods of ${count} workloads (${subjects}) are selected by more than one PodDisruptionBudget: the API refuses to evict such pods; only the limits of the first are read`,
        'workloads-with-several-budgets',
        count,
        subjects,
      ),
    evidence: budgets.map((budget) => evidence(placeOf(budget, 'selector'), `selects ${workload.name}`)) as [ReturnType<typeof evidence>],
    remediation: 'keep only one PodDisruptionBudget for these pods',
  });
}

function reportIdle(budget: ListedBudget, workloads: readonly Workload[], { remarks }: Cluster): void {
  const { namespace, name, selector } = budget;
  const hasLabels = Object.keys(selector?.matchLabels ?? {}).length > 0;
  const elsewhere = workloads.find(
    (other) => hasLabels && other.labels && other.namespace !== namespace && matchesLabelSelector(other.labels, selector!),
  );
  const unlabeled = workloads.filter((one) => (one.namespace ?? namespace) === namespace && !one.labels && !one.budget && !one.images);
  remarks.add({
    rule: 'input/reference',
    ...(unlabeled.length > 0
      ? {
          doubt: { workloads: unlabeled.map(qualifiedName), through: 'eviction' },
          remediation: 'give the workloads of its namespace their labels',
        }
      : { irrelevant: 'the budget limits no eviction' }),
    severity: elsewhere || unlabeled.length > 0 ? 'warning' : 'info',
    key: elsewhere ? 'budget elsewhere' : `idle budget ${unlabeled.length > 0}`,
    subject: `${namespace}/${name}`,
    message: elsewhere
      ? identified(
          `PodDisruptionBudget ${namespace}/${name} protects nothing: ${elsewhere.name}, whose labels it selects, is in namespace ${elsewhere.namespace}`,
          'budget-in-wrong-namespace',
          namespace,
          name,
          elsewhere.name,
          String(elsewhere.namespace),
        )
      : identified(`PodDisruptionBudget ${namespace}/${name} selects none of the known workloads`, 'unused-budget', namespace, name),
    many: (count, names) =>
      elsewhere
        ? identified(
            `${count} PodDisruptionBudgets (${names}) protect nothing: the matching pods are in another namespace`,
            'budgets-in-wrong-namespace',
            count,
            names,
          )
        : identified(`${count} PodDisruptionBudgets (${names}) select none of the known workloads`, 'unused-budgets', count, names),
    evidence: [
      evidence(placeOf(budget, 'selector'), 'matches nothing here'),
      ...(elsewhere ? [evidence(placeOf(elsewhere, 'namespace'), `in ${elsewhere.namespace}`)] : []),
    ],
  });
}
