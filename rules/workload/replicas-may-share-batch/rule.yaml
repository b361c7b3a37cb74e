severity: warning
meaning: harm
confidence: medium
for: { update: poolWorkload }
when: update.mayShareBatch && !update.budgeted && update.nodes > 1
say: >-
  all {{update.nodes}} nodes of {{update.workload}} may be updated at once during step {{update.step}}, because the platform
  chooses the order
identity: '{{update.step}}'
blame:
  update: 'updates nodes in any order'
  update.workload: 'runs on {{update.nodes}} nodes'
why: |
  One batch of a node pool update may include every replica of a workload. The simulation takes nodes in the order of the
  input, but platforms do not guarantee an order. Only a PodDisruptionBudget keeps a replica running.
fix: |
  Add a PodDisruptionBudget and do not force the update, or update one node and one pool at a time.
unless: |
  The workload may be unavailable while its pods restart.
sources:
  - https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html
  - https://cloud.google.com/kubernetes-engine/docs/concepts/node-pool-upgrade-strategies
