severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "service-unreachable"
say: >-
  {{part(outage.fraction, "connections")}} to {{has(outage.target) ? outage.target : "a Service"}} {{outage.certainty ==
  "possible" ? "may fail" : "fail"}} {{outage.endless ? "from " + clock(outage.from) + (outage.reason == "" ? " until the pods run again" : "") :
  timespan(outage.from, outage.to, outage.times, outage.longest)}}{{outage.background != "" ? ": " +
  (outage.many ? "they serve" : "it serves") + " only " + outage.background : outage.alone && !outage.endpointGone ? ": no other pod can take over" :
  outage.reason == "" ? "" : ": " + outage.reason}}{{outage.dependents == "" ? "" : "; " + outage.dependents}}
identity: >-
  {{part(outage.fraction, "connections")}} {{has(outage.target) ? outage.target : "a Service"}} {{outage.certainty == "possible" ?
  "may fail" : "fail"}}, {{outage.endless ? clock(outage.from) + " until its pods" : between(outage.from, outage.to, outage.times,
  outage.longest)}}{{outage.alone ? ": no other" : ""}}
why: |
  New connections to a Service fail. The Service rules are current, but the endpoints are dead or missing. Pods on a
  host that stops abruptly remain listed until the node monitor grace period expires. A Service has no endpoints if the
  plan stops all its pods or restarts its only pod. A PodDisruptionBudget limits evictions but does not protect against
  reboots. Routes, aggregated APIs, conversion webhooks and workloads that rely on the Service fail with it. Without an
  aggregated API, discovery is incomplete and namespaces cannot be deleted. Without a conversion webhook, custom resources
  cannot be read or written in other versions than the stored one.
fix:
  - causes: [network-cut]
    say: Drain the nodes before the network cut.
  - causes: [host-stopped]
    when: '!("node-still-registered" in outage.causes)'
    say: Drain nodes before stopping them.
  - causes: [host-stopped, process-stopped, pods-evicted, pods-deleted, tainted]
    when: '!("node-still-registered" in outage.causes)'
    say: Keep the replicas of a workload in different batches.
  - causes: [kubelet-stopped, runtime-stopped]
    say: Drain a node before you stop its kubelet or container runtime.
  - causes: [scaled]
    say: Keep at least one replica while the Service has clients.
  - causes: [rolled-out]
    say: Roll out with the strategy RollingUpdate and a maxUnavailable below the number of replicas.
  - causes: [selector-edited]
    say: Change the selector only after pods with its labels are Ready.
  - causes: [no-readiness-probe]
    say: Add a readinessProbe.
  - causes: [pods-evicted]
    when: outage.endless && !outage.deaf
    say: Keep a node schedulable for the evicted pods.
  - causes: [member-in-rotation]
    say: Disable the node's load balancer member before the step, and enable it afterwards.
  - causes: [node-still-registered]
    say: >-
      Give the node the label node.kubernetes.io/exclude-from-external-load-balancers three minutes before it stops, and
      remove the label afterwards. The script of waves --prepare does that, unless it could leave a Service without a target.
  - when: outage.alone || "local-volume" in outage.causes
    say: If a workload has only one pod, or a local volume ties a pod to its node, agree on the downtime with its owner.
  - causes: [host-stopped]
    when: outage.daemonSet && cluster.version.atLeast("1.21")
    say: >-
      Drains skip DaemonSet pods: in an earlier change, set the kubelet's shutdownGracePeriod so that their endpoints are
      removed at shutdown.
unless: |
  Services that already had no working endpoint, failures of up to 5s, and the cluster-internal Services of node agents
  are excluded. A node agent is a DaemonSet that runs on every worker, or serves only its own node or scrapers.
  Unavoidable downtime is a warning: evicting a single replica, or stopping its only eligible node.
  Stopping a pod that could have been moved is an error. An ingress DaemonSet is an error too, or a warning with
  externalTrafficPolicy: Local, which directs external traffic to other nodes. A gap of up to 10m is informational if
  the Service has only metrics ports, belongs to an exporter or a controller, or serves peer discovery, and nothing is
  known to rely on it.
sources:
  - https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
  - https://kubernetes.io/docs/concepts/services-networking/endpoint-slices/
  - https://github.com/kubernetes/kubernetes/issues/75788
  - https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates/
