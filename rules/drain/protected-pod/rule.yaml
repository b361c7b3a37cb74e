severity: warning
meaning: harm
confidence: high
for: { harm: podHarm }
when: harm.kind == "protected-pod"
say: '{{harm.description}}'
identity: 'workload/{{harm.workload}}'
blame:
  harm.workload: 'asks not to be disrupted'
why: |
  A drain evicts a pod that asks not to be disrupted. The pod has the annotation do-not-disrupt, or safe-to-evict with
  the value "false". Node autoscalers leave such a pod alone, but kubectl drain does not read these annotations.
fix: |
  Wait until the pod has finished, or ask its owner before the drain.
unless: |
  The owner agrees to the eviction: tolerate any downtime of the workload, or the data loss of a Job.
sources:
  - https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/FAQ.md#what-types-of-pods-can-prevent-ca-from-removing-a-node
  - https://karpenter.sh/preview/reference/annotations/
