severity: outage.severity
meaning: harm
confidence: medium
for: { outage: outage }
when: outage.kind == "dependency-unavailable"
say: >-
  pods {{outage.certainty == "possible" ? "may wait" : "wait"}} for {{has(outage.target) ? outage.target : "a dependency"}}
  {{outage.endless ? "indefinitely from " + clock(outage.from) : timespan(outage.from, outage.to, outage.times, outage.longest)}}
identity: '{{has(outage.target) ? outage.target : "dependency"}}'
why: |
  Pods cannot start because something they need is down. An image registry, its DNS, a CNI agent or a CSI controller
  runs in this cluster and has no Ready pod. If its own pods need it too, directly or through another dependency,
  the cluster does not recover without manual intervention.
fix:
  - causes: [host-stopped, host-failed, network-cut, pods-evicted, pods-deleted]
    say: >-
      Keep one pod of the dependency Ready: spread its replicas over nodes with a PodDisruptionBudget, or, if it has
      only one, move it before the pods that need it.
  - causes: [scaled]
    say: Keep at least one replica of the dependency.
  - causes: [circular-dependency]
    say: >-
      Pull the images of the registry, DNS, CNI and CSI driver from outside the cluster, and exempt their namespaces
      from webhooks.
unless: |
  The nodes have cached the images and the pull policy is not Always, or the container runtime has another mirror.
sources:
  - https://github.com/rancher/rancher/issues/34257
  - https://github.com/cilium/cilium/pull/11083
  - https://github.com/kubernetes-csi/external-attacher
