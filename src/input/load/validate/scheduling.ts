import type { PodAffinityTermDocument as Term } from '../../../generated/documents.js';
import { NAMESPACE_NAME, REVISION_LABELS, selectWorkloads } from '../../../kubernetes/scheduler/selection.js';
import { HOSTNAME } from '../../../kubernetes/scheduler/topology.js';
import { requirementsOf } from '../../../kubernetes/selector.js';
import { type LabelSelector } from '../../../model/cluster-object.js';
import type { Finding } from '../../../model/finding.js';
import { type Inventory, isControlPlane, labelOf, type Workload, workloadPath } from '../../../model/inventory.js';
import { memoize, memoizeRecent } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import { qualifiedName } from '../../../model/resource.js';
import { identified } from '../../../model/wording.js';
import type { ListedPod } from '../../read/fragment.js';
import { evidence, Remarks } from '../../../model/remarks.js';

/** Warnings about hard scheduling constraints that the simulation cannot apply. */
export function unsimulatedConstraints(inventory: Inventory): Finding[] {
  const remarks = new Remarks();
  for (const workload of workloadsWithPods(inventory).filter(
    ({ scheduling, hasUnseenVolume, kind }) => (scheduling ?? hasUnseenVolume) && kind !== 'DaemonSet' && kind !== 'Pod',
  ))
    for (const constraint of new Set(findUnsimulated(workload, inventory))) {
      const subject = workloadPath(workload);
      const messageFor = (names: string) =>
        identified(`${constraint} is not simulated: pods of ${names} may stay Pending if they move`, 'unsimulated-constraint', constraint);
      remarks.add({
        rule: 'input/ignored',
        severity: 'warning',
        key: constraint,
        subject,
        message: messageFor(subject),
        many: (_count, names) => messageFor(names),
        doubt: { workloads: [qualifiedName(workload)], downtime: [`${constraint} is not simulated, so pods of`, 'may stay Pending'] },
        evidence: [evidence(placeOf(workload, workload.scheduling ? 'scheduling' : 'volumes'), 'not simulated')],
        remediation: 'check that the remaining nodes can run these pods, then suppress this warning with a reason',
      });
    }
  return remarks.findings();
}

const selectorKeys = (selector: LabelSelector = {}): string[] => requirementsOf(selector).map(({ key }) => key);

function* findUnsimulated(workload: Workload, inventory: Inventory): Generator<string> {
  const { podAffinity = [], podAntiAffinity = [], topologySpreadConstraints = [], unsimulated = [] } = workload.scheduling ?? {};
  yield* unsimulated;
  // Replicas on other nodes serve while a pod is Pending.
  if (workload.hasUnseenVolume && new Set(workload.pods?.map(({ node }) => node)).size === 1) yield 'a claim without its PersistentVolume';
  if (podAffinity.some((term) => selectWorkloads(workloadsWithPods(inventory), workload, term).length === 0))
    yield 'pod affinity that selects no known pod';
  const terms: readonly Term[] = [...podAffinity, ...podAntiAffinity, ...topologySpreadConstraints];
  for (const term of terms) {
    if (isNodeLabelUnknown(inventory)(term.topologyKey)) yield `topologyKey ${term.topologyKey} on nodes with unknown labels`;
    if (selectorKeys(term.namespaceSelector).some((key) => key !== NAMESPACE_NAME) && lacksNamespaces(inventory))
      yield 'a namespaceSelector without the Namespace objects';
    const ownKeys = [...(term.matchLabelKeys ?? []), ...(term.mismatchLabelKeys ?? [])].filter((key) => !REVISION_LABELS.has(key));
    for (const namespace of term.namespaces ?? [workload.namespace])
      for (const key of [...selectorKeys(term.labelSelector), ...ownKeys])
        if (perPodLabels(inventory).has(`${namespace} ${key}`)) yield `a selector on the per-pod label ${key}`;
  }
}

const workloadsWithPods = memoize(({ workloads }: Inventory) =>
  workloads.filter(({ pods, kind, replicas = 0 }) => (pods ? pods.length > 0 : kind !== 'DaemonSet' && replicas > 0)),
);

const lacksNamespaces = memoize((inventory: Inventory) => workloadsWithPods(inventory).some(({ namespaceLabels }) => !namespaceLabels));

const isNodeLabelUnknown = memoize(({ nodes }: Inventory) =>
  memoizeRecent(
    (key) => key !== HOSTNAME && nodes.some((node) => !node.labels && !isControlPlane(node) && labelOf(node, key) === undefined),
  ),
);

/** The labels that a pod has and its workload lacks, as `namespace key`. Simulated selectors see only the labels of workloads. */
const perPodLabels = memoize(({ workloads }: Inventory): ReadonlySet<string> => {
  const found = new Set<string>();
  for (const { namespace, labels = {}, pods = [] } of workloads)
    for (const pod of pods as readonly Partial<ListedPod>[])
      for (const key in pod.labels) if (!Object.hasOwn(labels, key)) found.add(`${namespace} ${key}`);
  return found;
});
