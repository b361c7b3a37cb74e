/** Whether the input shows that a workload can run as several pods. */
import { type Inventory, type Workload, workloadPath } from '../model/inventory.js';
import { memoize } from '../model/memoize.js';
import { type ResourceRequest, resourcesOf } from '../model/resource.js';
import { numberAt, textAt } from '../model/values.js';
import { workloadId } from './dependencies/entity.js';

export const POD_AUTOSCALERS: ResourceRequest = {
  group: 'autoscaling',
  kind: 'HorizontalPodAutoscaler',
  paths: ['spec.scaleTargetRef.kind', 'spec.scaleTargetRef.name', 'spec.maxReplicas'],
};

/** The workloads, as namespace/Kind/name, that an autoscaler may give several replicas. */
const autoscaled = memoize(
  (inventory: Inventory): ReadonlySet<string> =>
    new Set(
      resourcesOf(inventory, POD_AUTOSCALERS)
        .filter(({ content }) => (numberAt(content, 'spec.maxReplicas') ?? 1) > 1)
        .map(
          ({ namespace = 'default', content }) =>
            `${namespace}/${textAt(content, 'spec.scaleTargetRef.kind')}/${textAt(content, 'spec.scaleTargetRef.name')}`,
        ),
    ),
);

/**
 * True only with evidence: it has several replicas, an autoscaler may add some, it elects a leader, or the inventory says so. The absence of volumes is none,
 * because a program may keep its state in memory. Nor are anti-affinity or a budget, which charts give to single pods too.
 */
export const canRunTwice = (workload: Workload, inventory: Inventory): boolean =>
  workload.scalable ??
  ((workload.replicas ?? workload.pods?.length ?? 0) > 1 ||
    autoscaled(inventory).has(workloadPath(workload)) ||
    inventory.objects?.get(workloadId(workload))?.electsLeader === true);
