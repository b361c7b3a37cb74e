severity: 'update.slowStart == "" ? "info" : "warning"'
meaning: harm
confidence: medium
for: { update: poolWorkload }
when: update.withinPool && update.nodes > 1 && !update.budgeted && !update.mayShareBatch
say: >-
  step {{update.step}} may evict a pod of {{update.workload}} while another is still starting: no PodDisruptionBudget holds the
  drain{{update.slowStart == "" ? "" : ", and " + update.slowStart}}
identity: '{{update.step}} {{update.slowStart == "" ? "" : update.workload}}'
blame:
  update: 'waits for nodes, not for pods'
  update.workload: 'runs only in this pool'
why: |
  A node pool update does not wait for the pods that it has evicted. The simulation gives a pod as long to start
  as its replicas took in the dump, or else up to a minute. A pod that needs longer than the replacement of a node is still
  unavailable when the next replica is evicted.
fix: |
  Add a PodDisruptionBudget with maxUnavailable: 1, and a readiness probe that passes only when the pod can serve.
unless: |
  The pods start faster than a node is replaced, or the workload may be unavailable.
sources:
  - https://github.com/Azure/AKS/issues/1293
  - https://github.com/RedisLabs/redis-enterprise-k8s-docs/issues/177
  - https://github.com/GoogleCloudPlatform/click-to-deploy/issues/609
