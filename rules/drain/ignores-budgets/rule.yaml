severity: warning
meaning: harm
confidence: high
for: { drain: drain }
when: drain.disableEviction && size(drain.guarded) > 0
say: >-
  step {{drain.step}} bypasses the {{size(drain.guarded) == 1 ? "PodDisruptionBudget" : "PodDisruptionBudgets"}} of
  {{size(drain.guarded) > 4 ? drain.guarded[0] + ", " + drain.guarded[1] + ", " + drain.guarded[2] + " and " +
  plural(size(drain.guarded) - 3, "more workload") : drain.guarded.join(", ")}}
identity: >-
  {{drain.step}} {{size(drain.guarded) == 1 ? "the budget" : "the budgets"}} {{size(drain.guarded) > 4 ? drain.guarded[0] + ", " +
  drain.guarded[1] + ", " + drain.guarded[2] + " and " + plural(size(drain.guarded) - 3, "workload") + " more" :
  drain.guarded.join(", ")}} {{size(drain.guarded) == 1 ? "is" : "are"}}
blame:
  drain.disableEviction: 'deletes pods instead of evicting them'
  drain.guarded: 'bypassed'
explains: [workload-below-budget]
why: |
  The drain bypasses PodDisruptionBudgets. --disable-eviction deletes pods instead of evicting them. This can release a
  blocked drain, but routine use removes the protection that workload owners rely on.
fix: |
  Remove disableEviction and set a drain timeout. Use the flag manually only when a budget is known to be wrong.
unless: |
  No pod on the node has a PodDisruptionBudget.
sources:
  - https://kubernetes.io/docs/reference/kubectl/generated/kubectl_drain/
  - https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
