/** The webhook guards the pods of a PodUnavailableBudget (openkruise/kruise `pkg/webhook/pod/validating/pod_unavailable_budget.go`). */
import type { Addon } from '../../../kubernetes/addons/addon.js';
import { hasLabels } from '../../../kubernetes/selector.js';
import { type LabelMap } from '../../../model/cluster-object.js';
import type { Inventory, Workload } from '../../../model/inventory.js';
import { resourcesOf, type Resource, type ResourceRequest } from '../../../model/resource.js';
import { recordAt, textAt } from '../../../model/values.js';

const BUDGET: ResourceRequest = {
  group: 'policy.kruise.io',
  kind: 'PodUnavailableBudget',
  plural: 'podunavailablebudgets',
  paths: ['spec.targetRef.name'],
  wholePaths: ['spec.selector'],
  supplementary: true,
};

/** `matchExpressions` can only narrow the selection, and are taken to match. */
function maySelect({ namespace = 'default', content }: Resource, workload: Workload): boolean {
  if (namespace !== (workload.namespace ?? 'default')) return false;
  const target = textAt(content, 'spec.targetRef.name');
  if (target !== undefined) return target === workload.name;
  const wanted = recordAt(content, 'spec.selector.matchLabels') as LabelMap;
  return [workload, ...(workload.pods ?? [])].some(({ labels }) => !labels || hasLabels(labels, wanted));
}

function guarded(inventory: Inventory): readonly Workload[] {
  const budgets = resourcesOf(inventory, BUDGET);
  const areListed = budgets.length > 0 || inventory.emptySources?.includes(`${BUDGET.plural}.${BUDGET.group}`);
  return inventory.workloads.filter((workload) => !areListed || budgets.some((budget) => maySelect(budget, workload)));
}

export const openKruise: Addon = {
  name: 'OpenKruise',
  requests: [BUDGET],
  replicaKinds: [{ group: 'apps.kruise.io', kind: 'CloneSet' }],
  // `config/webhook/manifests.yaml`
  evictionAdmission: { isOwn: (name) => name === 'vpodeviction.kb.io', guarded },
  detect: () => [],
};
