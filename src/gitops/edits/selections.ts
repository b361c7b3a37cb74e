/** Follows the selectors of Services and the labels of pods through a plan. The simulation shows when the pods are Ready. */
import { judgeManifests } from '../../engine/judge/manifests/judge.js';
import type { Rule } from '../../engine/judge/rule/rule.js';
import { affectedServices } from '../../engine/simulate/service/affected-services.js';
import { CONTROLLER_LABEL } from '../../engine/simulate/service/selection.js';
import { workloadFacts } from '../../engine/simulate/workload/facts.js';
import { problem } from '../../input/read/explain/problem.js';
import { labelsAfter, selectorText } from '../../kubernetes/pod-labels.js';
import { hasLabels } from '../../kubernetes/selector.js';
import { editedSelectors, workloadsBehind } from '../../kubernetes/service-endpoints.js';
import { type ClusterEdit, type PodLabelEdit, withEdit } from '../../model/cluster-edit.js';
import type { Finding } from '../../model/finding.js';
import { type Inventory, type Service, type Workload, workloadPath } from '../../model/inventory.js';
import type { Place } from '../../model/place.js';
import { qualifiedName } from '../../model/resource.js';
import { omit } from '../../model/values.js';
import { identified, identityText } from '../../model/wording.js';

const WITHOUT_PODS = 'manifest/service-without-pods';

/** The cluster after some steps. Its pods have the labels of the input, to which `podLabels` apply in turn. */
export interface Selections {
  readonly inventory: Inventory;
  readonly podLabels: readonly PodLabelEdit[];
  /** The step that last edited each selector, by the name of the Service. */
  readonly places: ReadonlyMap<string, Place>;
}

export const initialSelections = (inventory: Inventory): Selections => ({ inventory, podLabels: [], places: new Map() });

export function selectionsAfter({ inventory, podLabels, places }: Selections, edit: ClusterEdit, place: Place): Selections {
  const edited = [...editedSelectors(inventory, edit).keys()].map((name) => [name, place] as const);
  return {
    inventory: withEdit(inventory, edit),
    podLabels: edit.podLabels ? [...podLabels, edit.podLabels] : podLabels,
    places: new Map([...places, ...edited]),
  };
}

const neighboursOf = ({ workloads }: Inventory, service: Service): Workload[] =>
  workloads.filter(({ namespace = 'default' }) => namespace === (service.namespace ?? 'default'));

function hasMatchingPod({ namespace, labels: template, pods = [] }: Workload, service: Service, edits: readonly PodLabelEdit[]): boolean {
  return pods.some(({ name, labels = template ?? {} }) => {
    const current = edits.reduce((before, edit) => labelsAfter(edit, { name, namespace }, before), labels);
    return hasLabels(current, service.selector);
  });
}

/** Where the labels of a selector are found: in a pod template, on pods of the input, or on pods after `kubectl label`. */
function sourceOfLabels({ inventory, podLabels }: Selections, service: Service): 'template' | 'input' | 'command' | undefined {
  if (workloadsBehind(service, inventory.workloads).length > 0) return 'template';
  const neighbours = neighboursOf(inventory, service);
  if (!neighbours.some((workload) => hasMatchingPod(workload, service, podLabels))) return undefined;
  return neighbours.some((workload) => hasMatchingPod(workload, service, [])) ? 'input' : 'command';
}

const originalOf = ({ services }: Inventory, service: Service): Service | undefined =>
  services.find((one) => qualifiedName(one) === qualifiedName(service));

/** The simulation leaves out some Services, such as those of cluster DNS and of node agents. */
const isObserved = (initial: Inventory, service: Service): boolean =>
  affectedServices(initial, workloadFacts(initial)).some(({ key }) => key === qualifiedName(service));

/** Whether the simulation can follow the endpoints of a Service. That needs the labels of all pods that it may select. */
export function isSimulated(initial: Inventory, service: Service): boolean {
  const needsPodLabels = Object.keys(service.selector ?? {}).some((key) => CONTROLLER_LABEL.test(key));
  const isLabelled = ({ labels, pods }: Workload): boolean =>
    labels !== undefined && (!needsPodLabels || pods?.every((pod) => pod.labels) === true);
  return neighboursOf(initial, service).every(isLabelled) && isObserved(initial, service);
}

/** The selectors that rely on new pods, while the simulation does not show whether those are Ready. */
export function unknownReadiness(initial: Inventory, after: Selections, edited: Iterable<Service>): string[] {
  const reliesOnNewPods = (service: Service): boolean => {
    const original = originalOf(initial, service);
    const hadPods = original !== undefined && workloadsBehind(original, initial.workloads).length > 0;
    const hasOldPods = neighboursOf(initial, service).some((workload) => hasMatchingPod(workload, service, after.podLabels));
    return hadPods && !hasOldPods && sourceOfLabels(after, service) === 'template';
  };
  return [...edited]
    .filter((service) => !isObserved(initial, service) && reliesOnNewPods(service))
    .map(({ selector }) => `whether pods with the labels ${selectorText(selector)} are Ready`);
}

/** The edited selectors that match no known pod, as phrases. */
export function unmatchedSelectors(before: Selections, edit: ClusterEdit): string[] {
  const after = { ...before, inventory: withEdit(before.inventory, edit) };
  const unmatched = [...editedSelectors(before.inventory, edit).values()].filter((service) => !sourceOfLabels(after, service));
  return unmatched.map(({ selector }) => selectorText(selector));
}

/** Only the controller of such labels knows which pods get them next. */
export const unknownSuccessors = (after: Selections, edited: Iterable<Service>): string[] =>
  [...edited]
    .filter((service) => sourceOfLabels(after, service) === 'input')
    .map(({ selector }) => `which new pods get the labels ${selectorText(selector)}, which no pod template has`);

/** An inventory does not show whether other pods serve the ports of a Service. */
export function unknownBackends(initial: Inventory, after: Selections, edited: Iterable<Service>): string[] {
  return [...edited].flatMap((service) => {
    const old = originalOf(initial, service)!;
    const known = workloadsBehind(old, initial.workloads).map(workloadPath);
    const isSelected = (workload: Workload): boolean =>
      hasLabels(workload.labels, service.selector) || hasMatchingPod(workload, service, after.podLabels);
    const added = neighboursOf(after.inventory, service).filter((one) => isSelected(one) && !known.includes(workloadPath(one)));
    return added.map((workload) => `whether the pods of ${workloadPath(workload)} serve the ports of Service ${qualifiedName(service)}`);
  });
}

/** The findings of the rule that `diff` applies to the same edit. The simulation follows the number of replicas. */
export function servicesWithoutPods(before: Inventory, after: Inventory, rules: readonly Rule[]): Finding[] {
  const withoutReplicas = ({ workloads }: Inventory): Workload[] => workloads.map((workload) => omit(workload, ['replicas']));
  return judgeManifests(
    rules.filter(({ id }) => id === WITHOUT_PODS),
    {
      inventory: { ...after, workloads: withoutReplicas(after) },
      kubernetesVersion: after.kubernetesVersion,
      budgets: [],
      rollouts: [],
      deletedWorkloads: [],
      dnsWorkloads: [],
      previous: { workloads: withoutReplicas(before), services: before.services, budgets: [] },
    },
  );
}

/** That rule reads only pod templates, so it misses the labels of single pods. */
export function overlooksPods(finding: Finding, after: Selections, edited: ReadonlyMap<string, Service>): boolean {
  const service = finding.rule === WITHOUT_PODS && edited.get(identityText(finding));
  const source = service && sourceOfLabels(after, service);
  return source === 'input' || source === 'command';
}

/** The Services that the plan leaves with labels which only `kubectl label` has set. */
export function transientSelections(last: Selections): Finding[] {
  return last.inventory.services.flatMap((service) => {
    const name = qualifiedName(service);
    const place = last.places.get(name);
    if (!place || sourceOfLabels(last, service) !== 'command') return [];
    const text = `Service ${name} loses its pods as they are replaced: no pod template has the labels ${selectorText(service.selector)}`;
    const finding = problem(
      WITHOUT_PODS,
      place,
      identified(text, 'service/transient-labels', name),
      'selects only labelled pods',
      'warning',
    );
    return [{ ...finding, remediation: 'Add the labels to the pod template too.' }];
  });
}
