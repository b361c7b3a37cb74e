severity: warning
meaning: harm
confidence: high
for: { workload: manifestWorkload }
when: workload.stall != "" && (workload.kind == "DaemonSet" || !workload.nodeAutoscaler)
say: >-
  the rolling update of {{workload.name}} stalls: no old pod may stop first, and an additional pod cannot be scheduled:
  {{workload.stall}}
identity: '{{workload.name}}'
blame:
  workload.stall: leaves no node for the surge
why: |
  A rolling update has no node for its additional pod. Anti-affinity or a host port keeps a new pod off every node, and
  maxUnavailable lets no old pod stop first. A Deployment's default of 25% rounds down to 0 below four replicas. A DaemonSet
  with maxSurge needs room on the node of the old pod.
fix: |
  Set maxUnavailable: 1, and for a DaemonSet maxSurge: 0. For a Deployment, you can also add matchLabelKeys:
  [pod-template-hash] to the anti-affinity, or add a node.
unless: |
  There is no snapshot, or a node autoscaler can add a node for a Deployment.
sources:
  - https://kubernetes.io/docs/concepts/workloads/controllers/deployment/
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/controller/daemon/update.go
