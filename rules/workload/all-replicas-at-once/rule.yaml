severity: warning
meaning: harm
confidence: high
for: { step: step, workload: workload }
when: >-
  (step.action == "drain" || step.action in ["reboot", "shutdown", "disconnect", "replace"] && !step.drained) && step.atOnce > 1 && workload.kind != "DaemonSet" &&
  workload.pods > 1 && size(workload.nodes) > 1 && (workload.nodes.all(node, node in step.full) || workload.path in step.takes) && !workload.budget
say: >-
  step {{step.id}} {{step.action == "drain" ? "drains" : step.action == "disconnect" ? "cuts off" : "stops"}}
  all nodes of {{workload.name}} at once
identity: '{{step.id}} {{step.action == "drain" ? "empties" : "stops"}} {{workload.name}}'
blame:
  step.nodes: "all of its nodes"
  workload: 'all {{workload.pods}} pods run on these nodes'
explains: [service-unreachable, workload-below-budget]
why: |
  One batch stops every replica of a workload. The replicas can survive one node failure, but the batch includes all
  their nodes. The workload is down until a node returns or the pods are rescheduled, which can take minutes.
fix: |
  Use smaller batches, or spread the replicas across batches. Add a PodDisruptionBudget so that drains keep some
  available.
unless: |
  Workloads with a PodDisruptionBudget are simulated instead (outage/workload-below-budget).
sources:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/topology-spread-constraints/
  - https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
