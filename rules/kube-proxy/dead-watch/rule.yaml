severity: >-
  client.checkMayHang || "kube-proxy" in stop.thenRestarted ? "info" : has(stop.mode) ? "error" : "warning"
meaning: harm
confidence: high
for: { stop: stop, client: client, balancer: balancer }
when: >-
  client.component == "kube-proxy" && client.component in stop.leavesDead
  && stop.balancer == balancer.name && client.balancer == balancer.name
  && !balancer.passThrough && (!balancer.closesOnMarkDown || (has(stop.downtime) && stop.downtime < balancer.detection))
  && (client.healthCheck == false || client.checkMayHang)
say: >-
  kube-proxy {{client.version}} on {{plural(client.count, "node")}} {{client.checkMayHang ? "can hang while checking" :
  "cannot detect"}} a dead watch through {{balancer.name}} ({{client.checkMayHang ? "golang/go#48810" :
  "kubernetes#107266"}})
identity: >-
  kube-proxy {{client.version}} {{plural(client.count, "node")}} {{client.checkMayHang ? "checks its API" : "does not"}}:
  {{balancer.name}}
blame:
  client.version: '{{client.checkMayHang ? "its health check can hang in rare cases" : "cannot detect a dead connection"}}'
  balancer.closesOnMarkDown: 'keeps client connections open when a member goes down{{balancer.byDefault ? '', by default'' : ''''}}'
  stop: '{{has(stop.mode) ? "stops" : "may stop"}} without closing its connections'
since: before 1.18; no first version is known
until: 1.18.18, 1.19.5, 1.20.0; never in 1.17 and before; the check itself can hang before 1.21.8, 1.22.5, 1.23.1
explains: [service-routing-stale, dns-resolution, service-unreachable]
why: |
  kube-proxy does not detect a dead watch (kubernetes#107266). When a connection dies without a FIN or RST and the load
  balancer still answers TCP keepalives, kube-proxy sees no error. Its Service rules keep old pod addresses and miss new
  ones. Kubernetes 1.18.18, 1.19.5 and 1.20.0 enable an HTTP/2 health check that detects this within 45s (30s idle plus
  a 15s timeout). HTTP2_READ_IDLE_TIMEOUT_SECONDS=0 and DISABLE_HTTP2 disable it. Before 1.21.8, 1.22.5 and 1.23.1, the
  check itself can block on a write (golang/go#48810); this rare case is informational.
fix:
  - when: '!client.healthCheck && !client.checkOff'
    say: Upgrade kube-proxy to 1.18.18, 1.19.5, 1.20.0 or later first.
  - when: client.checkOff
    say: Unset HTTP2_READ_IDLE_TIMEOUT_SECONDS=0 and DISABLE_HTTP2 first.
  - Or restart kube-proxy on every node after each API server stop.
  - when: '"iptables" in cluster.kubeProxyModes'
    say: Verify with `iptables-save` on a node; `kubectl get endpoints` does not show stale rules.
unless: |
  The plan stops no API server, or the nodes do not use kube-proxy. This is informational if the plan restarts every
  kube-proxy between stops; the stale period is still simulated.
sources:
  - https://github.com/kubernetes/kubernetes/issues/107266
  - https://github.com/kubernetes/kubernetes/pull/95981
  - https://github.com/kubernetes/kubernetes/pull/96778
  - https://github.com/kubernetes/kubernetes/pull/100376
  - https://github.com/golang/go/issues/48810
  - https://github.com/kubernetes/kubernetes/pull/106961
  - https://github.com/kubernetes/kubernetes/pull/106960
  - https://github.com/kubernetes/kubernetes/pull/106835
