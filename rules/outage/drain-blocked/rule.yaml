severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "drain-blocked"
say: >-
  {{outage.many ? "drains" : "drain"}}{{outage.drainedNodes == "" ? "" : " of " + outage.drainedNodes}}
  {{outage.certainty == "possible" ? "may be" : outage.many ? "are" : "is"}} blocked{{outage.endless ? " indefinitely" :
  ""}} {{outage.heldBy == "" ? "by " + outage.blockedBy + " " : ""}}{{outage.endless ? "from " + clock(outage.from) :
  timespan(outage.from, outage.to, outage.times, outage.longest) + (outage.gaveUp ? (outage.many ? ", then time out" :
  ", then times out") : "")}}{{outage.heldBy == "" ? "" : ": " + outage.reason}}
identity: >-
  {{outage.many ? "drains" : "a drain"}} {{outage.certainty == "possible" ? (outage.endless ? "may not" : "may wait for") :
  outage.many ? (outage.endless ? "do not" : "wait for") : (outage.endless ? "does not" : "waits for")}} {{has(outage.target) ?
  outage.target : "a pod"}}, {{outage.endless ? "from " + clock(outage.from) + " on: nothing" : between(outage.from, outage.to,
  outage.times, outage.longest) + (outage.gaveUp ? (outage.many ? ", and give up" : ", and gives") : "")}}{{outage.heldBy == "" ? "" :
  " held-by-" + outage.heldBy}}
why: |
  A PodDisruptionBudget, or a pod that stays Terminating, blocks a drain. While a budget allows no disruptions, kubectl
  retries the eviction every 5s. It then waits until each pod is deleted, which needs a working kubelet and the removal
  of every finalizer. By default there is no timeout, so the node stays cordoned and the plan overruns its window.
fix:
  - causes: [unschedulable]
    say: Keep a node schedulable for the evicted pods.
  - Relax the PodDisruptionBudget during the maintenance.
  - when: '!("unschedulable" in outage.causes)'
    say: Or add a replica to a workload that already runs several.
  - Set a drain timeout. Plan what to do when the timeout expires.
unless: |
  A drain that resumes within five minutes is normal and is reported as informational. A finalizer, or a node that is
  NotReady while its kubelet reports, is a warning: the input does not show whether the pod will be deleted.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
  - https://kubernetes.io/docs/tasks/run-application/configure-pdb/
  - https://github.com/kubernetes/kubectl/blob/master/pkg/drain/drain.go
