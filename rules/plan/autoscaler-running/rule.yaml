severity: info
meaning: advice
confidence: low
for: { step: step, workload: workload }
when: >-
  step.action in ["drain", "cordon"] && workload.addsNodes && !(workload.idleFrom <= step.at && step.at < workload.idleTo) &&
  !("pauses-scale-down" in step.effectsBefore)
say: >-
  {{workload.name}} may remove drained nodes or add new ones during the maintenance
identity: '{{workload.name}}'
blame:
  workload: 'scales nodes automatically'
  step: 'drains nodes'
why: |
  A node autoscaler is active during the maintenance. It may remove a drained node as unused before the work is
  finished. For Pending pods, it may add nodes that the plan does not cover. Both change how much capacity is
  unavailable at once.
fix: |
  Annotate the nodes with cluster-autoscaler.kubernetes.io/scale-down-disabled=true during the window. For Karpenter,
  use karpenter.sh/do-not-disrupt=true.
unless: |
  The autoscaler is scaled to zero or does not manage the nodes, or an earlier command annotates them. Pod autoscalers
  and operators that only install an autoscaler are excluded.
inferred: |
  The autoscaler is assumed to manage the drained nodes. The inventory does not record this.
sources:
  - https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md
  - https://karpenter.sh/docs/concepts/disruption/
