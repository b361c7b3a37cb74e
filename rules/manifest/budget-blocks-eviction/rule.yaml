severity: 'budget.autoscaled && !budget.requiresAll ? "warning" : "error"'
meaning: harm
confidence: high
for: { budget: manifestBudget }
when: budget.evictable && (budget.requiresAll || (budget.replicas > 0 && budget.required >= budget.replicas))
say: >-
  {{budget.shared != "" ? "PodDisruptionBudgets " + budget.name + " select the same pods of " + budget.shared +
  ", so the API refuses to evict them" : "PodDisruptionBudget " + budget.name + " allows no eviction (" + (budget.limit == "" ?
  "neither minAvailable nor maxUnavailable is set" : budget.limit) + (budget.requiresAll ? "" : " with " + string(budget.replicas) +
  (budget.autoscaled ? " autoscaled" : "") + (budget.replicas == 1 ? " replica" : " replicas")) + "), so it blocks node drains"}}
identity: '{{budget.shared != "" ? budget.shared : budget.name}}'
why: |
  A PodDisruptionBudget allows no eviction. It requires every pod that it selects, or two budgets select the same pods. Every
  drain of a node with such a pod is blocked. This is a warning if an autoscaler can raise the replica count above the budget.
fix: |
  Set maxUnavailable: 1, or lower minAvailable below the number of replicas. Keep one budget for each pod.
unless: |
  It selects only DaemonSets, which a drain skips, and workloads without replicas.
sources:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/registry/core/pod/storage/eviction.go
