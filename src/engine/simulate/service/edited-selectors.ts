/** The endpoints, during one run, of the Services whose selector a step has edited. They follow the labels that each pod has. */
import { labelsAfter, selectorText } from '../../../kubernetes/pod-labels.js';
import { hasLabels } from '../../../kubernetes/selector.js';
import { type LabelMap } from '../../../model/cluster-object.js';
import type { ClusterEdit, PodLabelEdit } from '../../../model/cluster-edit.js';
import type { Inventory } from '../../../model/inventory.js';
import { memoize } from '../../../model/memoize.js';
import { placeOf } from '../../../model/place.js';
import type { ActionStep } from '../../../model/plan.js';
import type { Cause } from '../../../model/timeline.js';
import { editedSelectors } from '../../../kubernetes/service-endpoints.js';
import { originalPodName } from '../workload/pod-names.js';
import type { PodSet, RunningPod, Workloads } from '../workload/pod-set.js';
import { initialAddress } from '../workload/pods.js';
import type { SelectedEndpoints } from './selected-endpoints.js';
import { CONTROLLER_LABEL } from './selection.js';
import type { RunningService } from './services.js';

interface EditedSelector {
  readonly labels: LabelMap;
  readonly cause: Cause;
}

interface LabelState {
  /** By the name of the Service. */
  readonly selectors: Map<string, EditedSelector>;
  /** The labels that `kubectl label` has left, by `podKey`. A replacement does not get them. */
  readonly relabelled: Map<string, LabelMap>;
}

const stateOf = memoize((_workloads: Workloads): LabelState => ({ selectors: new Map(), relabelled: new Map() }));

const podKey = (set: PodSet, { name, address }: RunningPod): string => [set.facts.key, name, address].join('\n');

function labelsOf({ relabelled }: LabelState, set: PodSet, pod: RunningPod): LabelMap {
  // The new pod of a StatefulSet shares the entry of the old one.
  const entry = pod.inventoryEntry && initialAddress(pod.inventoryEntry) === pod.address ? pod.inventoryEntry : undefined;
  const own = relabelled.get(podKey(set, pod)) ?? entry?.labels;
  if (own) return own;
  const original = set.facts.pods.find(({ name }) => name === originalPodName(pod));
  const inherited = Object.entries(original?.labels ?? {}).filter(([key]) => CONTROLLER_LABEL.test(key));
  return { ...Object.fromEntries(inherited), ...(set.outdatedFacts(pod) ?? set.facts).labels };
}

function relabelPods(workloads: Workloads, edit: PodLabelEdit): void {
  const state = stateOf(workloads);
  for (const set of workloads.sets)
    for (const pod of set.pods) {
      const name = set.facts.kind === 'StatefulSet' ? originalPodName(pod) : pod.name;
      const labels = labelsOf(state, set, pod);
      const after = labelsAfter(edit, { name, namespace: set.facts.namespace }, labels);
      if (after !== labels) state.relabelled.set(podKey(set, pod), after);
    }
}

/** `before` is the inventory without the edit. */
export function applyLabelEdits(workloads: Workloads, before: Inventory, edit: ClusterEdit, step: ActionStep, at: number): void {
  if (edit.podLabels) relabelPods(workloads, edit.podLabels);
  for (const [key, { selector: labels = {} }] of editedSelectors(before, edit)) {
    const event = `${key} now selects ${selectorText(labels)}, which no Ready pod has`;
    const cause: Cause = { at, event, code: 'selector-edited', label: 'no Ready pod has these labels', place: placeOf(step, 'command') };
    stateOf(workloads).selectors.set(key, { labels, cause });
  }
}

export const hasEditedSelector = (workloads: Workloads, { facts }: RunningService): boolean => stateOf(workloads).selectors.has(facts.key);

export const hasEditedSelectors = (workloads: Workloads): boolean => stateOf(workloads).selectors.size > 0;

interface Reselected {
  readonly service: RunningService;
  /** Set if the selector is why the Service has no endpoints. */
  readonly cause: Cause | undefined;
}

/** A Service with the pods that its edited selector matches at this moment. */
export function reselected(workloads: Workloads, service: RunningService): Reselected {
  const state = stateOf(workloads);
  const { facts } = service;
  const { labels, cause } = state.selectors.get(facts.key)!;
  const namespace = facts.service.namespace ?? 'default';
  const selected = new Map<PodSet, SelectedEndpoints>();
  for (const set of workloads.sets.filter((one) => (one.facts.namespace ?? 'default') === namespace)) {
    const matching = new Set(set.pods.filter((pod) => hasLabels(labelsOf(state, set, pod), labels)).map(({ address }) => address));
    const isOfTemplate = hasLabels(set.facts.labels, labels);
    if (matching.size === 0 && !isOfTemplate) continue;
    selected.set(set, {
      among: (addresses) => addresses.filter((address) => matching.has(address)),
      causes: () => set.endpointHealth([]).causes,
      size: isOfTemplate ? set.replicas : matching.size,
    });
  }
  const sets = [...selected.keys()];
  const hasEndpoints = sets.some((set) => selected.get(set)!.among(set.listed()).length > 0);
  const leavesOutPods = sets.length === 0 || [...sets, ...service.sets].some((set) => set.isServing());
  return { service: { facts, sets, selected }, cause: !hasEndpoints && leavesOutPods ? cause : undefined };
}
