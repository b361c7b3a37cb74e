severity: warning
meaning: harm
confidence: high
for: { workload: manifestWorkload }
when: workload.lostBudget != "" && workload.kind != "DaemonSet" && workload.replicas >= 2
say: 'PodDisruptionBudget {{workload.lostBudget}} no longer protects {{workload.name}}, so a drain may evict all of its pods at once'
identity: '{{workload.name}}'
blame:
  workload: has no budget
why: |
  A change leaves a replicated workload without its PodDisruptionBudget. The budget was deleted, or its selector no longer
  matches the pods. A drain may then evict every replica at once.
fix: |
  Keep a budget whose selector matches the labels of the pod template.
unless: |
  Another budget selects the pods, or the workload had none before.
sources:
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
