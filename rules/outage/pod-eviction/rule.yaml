severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "pod-eviction"
say: >-
  pods on {{share(outage.nodes, outage.total, outage.exact)}} {{outage.certainty == "possible" ? "may be" : "are"}}
  evicted from {{clock(outage.from)}} because their node stays NotReady
identity: >-
  {{share(outage.nodes, outage.total, outage.exact)}} {{outage.certainty == "possible" ? "may be" : "are"}} {{clock(outage.from)}}
why: |
  Pods are evicted from a node that stays NotReady. The node is tainted, and its pods are evicted when their toleration
  expires (300s by default). StatefulSet pods stay Terminating until the node returns. Other pods are all rescheduled at
  once and may not fit on the remaining nodes.
fix:
  - causes: [kubelet-stopped]
    say: Start the kubelet again before the pods' toleration expires.
  - causes: [runtime-stopped]
    say: Start the container runtime again before the pods' toleration expires.
  - when: '!outage.endpointGone && !("no-backend" in outage.causes) && !("host-failed" in outage.causes)'
    say: Drain the node first.
  - causes: [no-backend, own-endpoint]
    say: Give the kubelets an API endpoint that stays available.
  - when: '!outage.endless'
    say: >-
      Pods stay if the downtime is below the grace period plus their toleration, so temporarily raise tolerationSeconds
      on those that must not move.
unless: |
  DaemonSet pods, static pods, pods that tolerate the whole downtime, and replaced or removed nodes are excluded. If the
  node's pods are unknown, the certainty is "possible". The eviction of a DNS pod is informational if
  outage/node-not-ready is, because nothing relies on its node.
sources:
  - https://kubernetes.io/docs/concepts/scheduling-eviction/taint-and-toleration/#taint-based-evictions
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
