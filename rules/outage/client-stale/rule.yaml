severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "client-stale"
say: >-
  {{outage.target}} {{outage.certainty == "possible" ? "may stop" : "stops"}} receiving API updates on
  {{share(outage.nodes, outage.total, outage.exact)}} {{outage.endless ? "from " + clock(outage.from) + " until it is
  restarted" : timespan(outage.from, outage.to, outage.times, outage.longest)}}
identity: >-
  {{outage.target}} {{outage.certainty == "possible" ? "may hear" : "hears"}} {{share(outage.nodes, outage.total, outage.exact)}},
  {{outage.endless ? clock(outage.from) + " until it is restarted" : between(outage.from, outage.to, outage.times,
  outage.longest)}}:
why: |
  An API client acts on stale data after its watch dies. client-go before 0.18.18, 0.19.5 and 0.20.0 has no HTTP/2
  health check. If a load balancer keeps the connection to a stopped API server open, the client waits and logs nothing.
  A CNI agent misses new pods and policies, an ingress controller routes to deleted pods, and an operator stops
  reconciling. The result depends on whether the client uses the load balancer or the kubernetes Service. If that is
  unknown, the load balancer is assumed and the certainty is "possible".
fix:
  - causes: [no-health-check]
    say: Upgrade the client to a release with client-go 0.20 or later first.
  - causes: [health-check-off]
    say: Unset HTTP2_READ_IDLE_TIMEOUT_SECONDS=0 and DISABLE_HTTP2 for the client first.
  - causes: [host-stopped]
    when: '"half-open" in outage.causes && !outage.endpointGone && !("no-backend" in outage.causes)'
    say: Or stop API servers gracefully.
  - causes: [no-health-check, health-check-off]
    say: Or, if its pods keep no data, restart the client after each step that breaks its connection (`kubectl rollout restart`).
  - causes: [own-endpoint]
    say: Point the client at a load balancer before the change.
  - causes: [no-backend]
    when: cluster.controlPlaneNodes != 1
    say: Keep the load balancer and one of its members in service.
unless: |
  Clients with the HTTP/2 health check recover within a minute, which is informational. Clients with an unknown
  client-go version are not checked.
sources:
  - https://github.com/kubernetes/kubernetes/issues/107266
  - https://github.com/kubernetes/kubernetes/pull/95981
  - https://github.com/cilium/cilium/pull/10184
