severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "pods-pending"
say: >-
  {{outage.fraction == 1.0 ? "all pods" : "pods"}} of {{has(outage.target) ? outage.target : "a workload"}}
  {{outage.certainty == "possible" ? "may stay" : "stay"}} Pending {{outage.endless ? "indefinitely from " +
  clock(outage.from) : timespan(outage.from, outage.to, outage.times, outage.longest)}}: no remaining node fits them
identity: >-
  {{outage.fraction == 1.0 ? "all pods" : "pods"}} {{has(outage.target) ? outage.target : "a workload"}} {{outage.certainty ==
  "possible" ? "may find" : "find"}} {{outage.endless ? "from " + clock(outage.from) + " until there" : between(outage.from,
  outage.to, outage.times, outage.longest)}}
why: |
  Displaced pods cannot be scheduled. The scheduler counts resource requests, not usage. A pod that fits no remaining
  node stays Pending until a node is uncordoned or another pod exits. The same applies to a pod tied to an unavailable
  node or zone by a volume or node selector. The workload runs with fewer replicas or none, and its PodDisruptionBudget
  can block further drains.
fix:
  - causes: [label-changed]
    say: Before the label is removed, change the nodeSelector or node affinity to a label that remains.
  - causes: [host-stopped, pods-evicted]
    when: '!("label-changed" in outage.causes) && !("local-volume" in outage.causes)'
    say: Use smaller batches. Uncordon each batch before the next.
  - when: '!("label-changed" in outage.causes) && !("local-volume" in outage.causes)'
    say: Add a temporary node that the pods can use.
  - when: '!("label-changed" in outage.causes) && !("local-volume" in outage.causes) && !("unschedulable" in outage.causes)'
    say: Or scale down nonessential workloads.
  - causes: [local-volume, unschedulable]
    say: If a pod can run on only one node, agree on the downtime with its owner.
unless: |
  Pods are assumed to fit if their requests or the nodes' allocatable resources are unknown.
sources:
  - https://kubernetes.io/docs/concepts/configuration/manage-resources-containers/#how-pods-with-resource-requests-are-scheduled
  - https://github.com/kubernetes/kubernetes/blob/master/pkg/scheduler/framework/plugins/noderesources/fit.go
