severity: warning
meaning: harm
confidence: high
for: { step: step }
when: >-
  step.action in ["reboot", "shutdown", "disconnect", "replace", "remove"] && !step.drained &&
  (size(step.alone) > 0 || size(step.maybeStranded) > 0)
say: >-
  {{size(step.alone) == 0 ? "depending on where pods are rescheduled, " : ""}}step {{step.id}}
  {{step.action == "disconnect" ? "cuts off" : "stops"}}
  {{step.nodeCount == 1 ? step.nodes[0] : "nodes"}} without moving the only pods of
  {{[step.stranded, step.maybeStranded].filter(names, size(names) > 0).map(names, size(names) > 4 ? names[0] + ", " + names[1] +
  ", " + names[2] + " and " + plural(size(names) - 3, "more workload") : names.join(", ")).join(", and possibly of ")}}
identity: >-
  {{step.id}} {{step.nodeCount == 1 ? step.nodes[0] : "nodes"}} {{size(step.alone) > 4 ? step.alone[0] + ", " + step.alone[1] + ", "
  + step.alone[2] + " and " + plural(size(step.alone) - 3, "workload") + " more" : step.alone.join(", ")}}
blame:
  step: >-
    {{size(step.alone) == 0 ? "may stop rescheduled pods" : "stops " + plural(size(step.alone), "workload") + " that " +
    (size(step.alone) == 1 ? "runs" : "run") + " nowhere else"}}
explains: [service-unreachable, workload-below-budget]
why: |
  The plan stops the only node that runs a workload. The pods stay bound to the node and are down until it returns. They
  are rescheduled only after the node monitor grace period plus tolerationSeconds (five minutes by default). StatefulSet
  pods are not replaced until the node is confirmed to be down.
fix: |
  Drain the node first, which limits downtime to the pod's startup time. If the pod cannot run elsewhere, or that is
  too long, agree on the downtime with its owner.
unless: |
  Drained nodes and DaemonSets are excluded. DNS and workloads with a PodDisruptionBudget are simulated instead
  (outage/dns-resolution, outage/workload-below-budget).
sources:
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
  - https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/
  - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/
