severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "service-routing-stale"
say: >-
  {{!has(outage.target) ? outage.agent + (outage.certainty == "possible" ? " may stop" : " stops") + " receiving
  endpoint updates" : outage.onlyPinned ? "clients of " + outage.target + " that reuse a source port " +
  (outage.certainty == "possible" ? "may keep" : "keep") + " sending to a deleted pod" : "at peak, " +
  part(outage.fraction, "connections") + " to " + outage.target + (outage.certainty == "possible" ? " may fail" : "
  fail")}} on {{share(outage.nodes, outage.total, outage.exact)}} {{outage.endless ? "from " + clock(outage.from) +
  (outage.onlyPinned ? " until they open a new socket" : outage.apiGone ? " until the API is available" :
  outage.endpointGone ? " until its API endpoint is back" : " until " +
  (has(outage.target) ? outage.agent : "it") + " is restarted") : timespan(outage.from, outage.to, outage.times,
  outage.longest)}}
identity: >-
  {{!has(outage.target) ? "service rules " + (outage.certainty == "possible" ? "may be" : "are") + " stale" : outage.onlyPinned ?
  "clients of " + outage.target + " that reuse " + (outage.certainty == "possible" ? "may stay" : "stay") + " on an address" :
  part(outage.fraction, "connections") + " to " + outage.target + (outage.certainty == "possible" ? " may fail" : " fail") +
  " at the worst"}} on {{share(outage.nodes, outage.total, outage.exact)}}, {{outage.endless ? clock(outage.from) +
  (outage.onlyPinned ? " until they open" : outage.apiGone ? " until the API" : " until " + outage.agent + " is restarted there") :
  between(outage.from, outage.to, outage.times, outage.longest)}}{{has(outage.target) ? "" : ": any pod"}}
why: |
  Nodes route Service traffic with stale rules. kube-proxy, or its replacement, stops receiving endpoint updates.
  Traffic fails once a pod is moved, restarted or scaled: the rules keep its old address and lack the new one. This
  applies to every Service, including DNS, and the finding names those affected. Failures limited to clients that reuse
  a source port have another cause: some kube-proxy versions leave stale conntrack entries. Such a UDP flow recovers
  only after it is idle for 30s (if it never had a reply) or 120s, unless the node's sysctls differ.
fix:
  - when: '!outage.onlyPinned'
    say: Do not move pods while the rules are stale.
  - causes: [no-health-check, health-check-off]
    when: outage.agent == "kube-proxy"
    say: Or restart kube-proxy after each step that breaks its API connection.
  - causes: [no-health-check]
    when: outage.agent == "kube-proxy"
    say: Upgrade kube-proxy to at least 1.18.18, 1.19.5 or 1.20.0, whose HTTP/2 health check recovers within 45s.
  - causes: [no-health-check]
    when: outage.agent != "kube-proxy"
    say: Upgrade the network agent to a release with client-go 0.20 or later.
  - causes: [health-check-off]
    say: Unset HTTP2_READ_IDLE_TIMEOUT_SECONDS=0 and DISABLE_HTTP2 first.
  - causes: [own-endpoint]
    say: Point the Service proxy at a load balancer before the change.
  - causes: [no-backend]
    when: cluster.controlPlaneNodes != 1
    say: Keep the load balancer and one of its members in service.
  - causes: [stale-conntrack]
    say: In an earlier change, upgrade kube-proxy to a release that clears the stale entries.
unless: |
  This is informational if the rules are stale for less than a minute and no pod moves.
sources:
  - https://github.com/kubernetes/kubernetes/issues/107266
  - https://github.com/kubernetes/kubernetes/pull/95981
