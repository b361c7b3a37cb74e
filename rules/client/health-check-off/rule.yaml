severity: warning
meaning: harm
confidence: high
for: { client: client, stop: stop }
when: >-
  stop.balancer == client.balancer && client.component in stop.leavesDead && client.checkOff
say: >-
  an environment variable disables the HTTP/2 health check of {{client.component}} {{client.version}}
identity: '{{client.component}} {{client.version}}'
blame:
  client.checkOff: 'disables the health check'
  stop: '{{has(stop.mode) ? "stops" : "may stop"}} without closing its connections'
explains: [service-routing-stale, dns-resolution, service-unreachable, client-stale, node-not-ready, pod-eviction]
why: |
  An environment variable disables the API connection health check. HTTP2_READ_IDLE_TIMEOUT_SECONDS=0 disables pings,
  and DISABLE_HTTP2 disables HTTP/2 entirely. A dead connection then goes undetected for minutes, or indefinitely if a
  load balancer keeps it open. Without HTTP/2, a kubelet uses separate connections for heartbeats and watches, so its
  node stays Ready while it misses pod updates.
fix: |
  Unset the variable and restart the component before the first API server stops.
unless: |
  The plan stops API servers gracefully, which closes their connections.
since: "1.18.18, 1.19.5, 1.20.0"
sources:
  - https://github.com/kubernetes/kubernetes/pull/95981
  - https://github.com/kubernetes/kubernetes/issues/107266
