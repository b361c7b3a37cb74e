severity: >-
  "kubelet" in stop.thenRestarted ? "info" : client.poolDefect == "affected" ? (has(stop.mode) && "kubelet" in stop.leavesDead ? "error" : "warning") : client.version.atLeast("1.19.0") ? "info" : "warning"
meaning: harm
confidence: high
for: { stop: stop, client: client }
when: >-
  client.component == "kubelet" && stop.mayBeAbrupt && client.balancer == stop.balancer && client.poolDefect != "fixed"
  && ("kubelet" in stop.leavesDead || stop.connectionsDeleted)
say: >-
  kubelet {{has(client.version) ? client.version : "(no newer than kube-apiserver)"}}
  on {{plural(client.count, "node")}} {{client.poolDefect == "affected" ? "can" : "may
  still"}} stay NotReady until restarted (kubernetes#87615)
identity: '{{client.version}} {{plural(client.count, "node")}} {{client.poolDefect == "affected" ? "can keep" : "may still keep"}}'
blame:
  client.version: '{{client.poolDefect == "affected" ? "can keep using a closed connection" : "partly fixed: built with an affected Go version"}}'
  stop: '{{"kubelet" in stop.leavesDead ? "breaks connections to this API server" : "its connections are reset before this step"}}'
since: before 1.18; no first version is known
until: 1.18.18, 1.19.5, 1.20.0; never in 1.17 and before; only partly fixed before 1.19.11, 1.20.7 and in all of 1.18
explains: [node-not-ready, pod-eviction]
why: |
  The kubelet keeps using a closed API connection (kubernetes#87615). Heartbeats fail with "use of closed network
  connection", and the node stays NotReady until the kubelet restarts. The trigger is a connection that breaks during a
  write, such as an abrupt API server stop or a load balancer reset. Most kubelets recover, but it is not possible to
  predict which. No load balancer setting prevents this client bug. It is fixed in 1.18.18, 1.19.5 and 1.20.0, but not
  in 1.17. Part of the bug is in Go. Releases 1.18.18 to 1.18.20 use Go 1.13, where one vendor still saw it (warning).
  Releases 1.19 before 1.19.11 and 1.20 before 1.20.7 use Go older than 1.15.11 (informational). Vendor builds may
  include the fix earlier. A kubelet of unknown version is affected if kube-apiserver is older than 1.18.
fix: |
  Stop kube-apiserver gracefully, or upgrade kubelets to 1.20.7 or later (or 1.19.11) first. Otherwise, after each stop,
  run `systemctl restart kubelet` on NotReady nodes that log "use of closed network connection", before their pods are evicted.
unless: |
  The plan stops no API server. This is informational if the plan restarts every kubelet between stops.
  It is a warning if the load balancer deletes the connections before the stop.
sources:
  - https://github.com/kubernetes/kubernetes/issues/87615
  - https://github.com/kubernetes/kubernetes/pull/95981
  - https://github.com/kubernetes/kubernetes/pull/96778
  - https://github.com/kubernetes/kubernetes/pull/100376
  - https://github.com/golang/go/issues/39337
  - https://github.com/golang/go/issues/34978
  - https://github.com/golang/go/issues/45076
  - https://github.com/klts-io/kubernetes-lts/issues/180
