severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "workload-below-budget"
say: >-
  {{has(outage.target) ? outage.target : "a workload"}} {{outage.certainty == "possible" ? "may fall" : outage.many ?
  "fall" : "falls"}} below {{outage.many ? "their PodDisruptionBudgets" : "its PodDisruptionBudget"}} {{outage.endless ?
  "from " + clock(outage.from) + " until the pods run again" : timespan(outage.from, outage.to, outage.times,
  outage.longest)}}
identity: >-
  {{has(outage.target) ? outage.target : "a workload"}} {{outage.certainty == "possible" ? "may fall" : outage.many ? "fall" :
  "falls"}} {{outage.many ? "their disruption budgets" : "its disruption budget"}}, {{outage.endless ? clock(outage.from) +
  " until " + (outage.many ? "their" : "its") + " pods are brought" : between(outage.from, outage.to, outage.times,
  outage.longest)}}
why: |
  A workload loses more pods than its PodDisruptionBudget allows. The budget is enforced only for evictions. Rebooting a
  host or deleting a pod bypasses it, so availability can fall below what the owner requires.
fix:
  - causes: [network-cut]
    say: Drain the nodes before the network cut.
  - causes: [host-stopped, pods-deleted, tainted]
    say: Drain nodes instead of stopping them or deleting pods.
  - causes: [host-stopped, process-stopped, pods-evicted, tainted]
    say: Use smaller batches.
  - causes: [scaled]
    say: Keep as many replicas as the PodDisruptionBudget requires.
  - when: '!("scaled" in outage.causes)'
    say: >-
      For more room in the budget, scale up a workload that already runs several replicas, or spread it across more
      nodes first.
unless: |
  The workload has no PodDisruptionBudget, or the pods were already unavailable before the plan.
sources:
  - https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
