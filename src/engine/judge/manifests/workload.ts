import { isAutoscaler } from '../../../kubernetes/addons/autoscaler.js';
import { placeOf } from '../../../model/place.js';
import { relation } from '../relation.js';
import { selects } from './budget.js';
import { workloadName } from './cluster.js';

export const manifestWorkload = relation({
  name: 'manifestWorkload',
  what: 'A workload once the manifests are applied and its pods are scheduled on the snapshot. Only diff and lint --gitops have rows.',
  example: 'manifestWorkload.replicas > 1 && !manifestWorkload.hasBudget',
  fields: {
    name: { type: 'string', what: 'such as Deployment shop/web' },
    kind: { type: 'string', what: 'such as StatefulSet' },
    replicas: { type: 'int', what: 'its replicas, or -1 if the number is not declared' },
    priority: { type: 'int', what: 'the priority of its pods' },
    hasBudget: { type: 'bool', what: 'whether a PodDisruptionBudget selects its pods' },
    lostBudget: { type: 'string', what: 'the budget that selected them before the change if none does now, or empty' },
    unschedulable: { type: 'int', what: 'how many of its new pods fit on no node; 0 without a snapshot' },
    reason: { type: 'string', what: 'why the first of those fits on no node, or empty' },
    lacksCapacity: { type: 'bool', what: 'whether that pod would fit on a node with fewer pods' },
    stall: { type: 'string', what: 'why the additional pod that its rolling update waits for fits on no node, or empty' },
    nodeAutoscaler: { type: 'bool', what: 'whether the cluster has a node autoscaler' },
  },
  rows: () => [],
  declaredRows({ inventory: { workloads }, budgets, rollouts, previous }) {
    const nodeAutoscaler = workloads.some(isAutoscaler);
    const earlier = new Map(previous.workloads.map((workload) => [workloadName(workload), workload]));
    const scheduled = new Map(rollouts.map((rollout) => [workloadName(rollout.workload), rollout]));
    return workloads.map((workload) => {
      const name = workloadName(workload);
      const old = earlier.get(name);
      const lost = workload.budget
        ? undefined
        : (previous.budgets.find((budget) => selects(budget, old ?? workload)) ?? (old && budgets.find((budget) => selects(budget, old))));
      const { workload: declared = workload, unschedulable = [], stall = '' } = scheduled.get(name) ?? {};
      return {
        values: {
          name,
          kind: workload.kind ?? 'Deployment',
          replicas: workload.replicas ?? -1,
          priority: declared.priority ?? 0,
          hasBudget: workload.budget !== undefined,
          lostBudget: lost ? `${lost.namespace}/${lost.name}` : '',
          unschedulable: unschedulable.length,
          reason: unschedulable[0]?.reason ?? '',
          lacksCapacity: unschedulable[0]?.lacksCapacity ?? false,
          stall,
          nodeAutoscaler,
        },
        place: placeOf(workload),
        places: {
          replicas: placeOf(workload, 'replicas'),
          unschedulable: placeOf(declared, 'spreading'),
          stall: placeOf(declared, 'spreading'),
        },
      };
    });
  },
});
