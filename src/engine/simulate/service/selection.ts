/** Services that select only some pods of a workload. */
import { installationsByWorkload } from '../../../kubernetes/addons/installations.js';
import { hasLabels } from '../../../kubernetes/selector.js';
import type { Inventory, Pod, Service } from '../../../model/inventory.js';
import { SWITCHOVER_KINDS } from '../drain/operators/switchover.js';
import type { WorkloadFacts } from '../workload/facts.js';

export interface Selection {
  /** The names of the selected pods. */
  readonly pods: ReadonlySet<string>;
  /** What becomes an endpoint when they are gone: their replacements, or other pods that an operator chooses. */
  readonly successor: 'replacement' | 'other pod' | 'unknown';
  /** No pod is selected now, but one may get the role of a pod in another workload. */
  readonly isStandby?: true;
}

export const STANDBY: Selection = { pods: new Set(), successor: 'unknown', isStandby: true };

/** Controllers give a replacement the same value (https://kubernetes.io/docs/reference/labels-annotations-taints/). */
export const CONTROLLER_LABEL = /(?:^|\/)(?:pod-name|pod-index|job-completion-index)$|-hash$/;

function selectedPods({ selector = {}, endpoints = [] }: Service, { pods, labels }: WorkloadFacts): readonly Pod[] {
  const hasSelector = Object.keys(selector).length > 0;
  const byLabels = hasSelector ? pods.filter((pod) => hasLabels(pod.labels ?? labels, selector)) : [];
  if (byLabels.length > 0 || (hasSelector && hasLabels(labels, selector))) return byLabels;
  const listed = new Set(endpoints.flatMap(({ ip, ready }) => (ip === undefined || ready === false ? [] : [ip])));
  return pods.filter(({ ip }) => ip === undefined || listed.has(ip));
}

function successorOf(inventory: Inventory, { selector }: Service, facts: WorkloadFacts, selected: readonly Pod[]): Selection['successor'] {
  const entries = Object.entries(selector ?? {});
  // Known operators switch over, and one that writes the endpoints itself does so for the same purpose.
  if (entries.length === 0 || facts.roleBudgets || SWITCHOVER_KINDS.has(facts.kind) || installationsByWorkload(inventory).has(facts.key))
    return 'other pod';
  const isFixed = ([key, value]: readonly [string, string]): boolean =>
    CONTROLLER_LABEL.test(key) || value === selected[0]!.name || facts.pods.every(({ labels = facts.labels }) => labels?.[key] === value);
  return entries.every(isFixed) ? 'replacement' : 'unknown';
}

/** Undefined if every Ready pod of the workload is selected, or none. */
export function selectionOf(inventory: Inventory, service: Service, facts: WorkloadFacts): Selection | undefined {
  if (facts.pods.length < 2) return undefined;
  const selected = selectedPods(service, facts);
  if (selected.length === 0 || selected.length === facts.pods.length) return undefined;
  const pods = new Set(selected.map(({ name }) => name));
  if (facts.pods.every(({ name, ready }) => ready === false || pods.has(name))) return undefined;
  return { pods, successor: successorOf(inventory, service, facts, selected) };
}
