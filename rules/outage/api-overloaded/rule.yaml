severity: outage.severity
meaning: harm
confidence: low
for: { outage: outage }
when: outage.kind == "api-overloaded"
say: >-
  reconnecting nodes may overload the API servers {{outage.endless ? "from " + clock(outage.from) + " until the load is
  reduced" : timespan(outage.from, outage.to, outage.times, outage.longest)}}
identity: '{{outage.endless ? clock(outage.from) + " until fewer" : between(outage.from, outage.to, outage.times, outage.longest)}}'
why: |
  Reconnecting nodes may overload the API servers. When a server stops, its kubelets all reconnect and list their pods
  at once. Kubelets up to 1.22, and 1.23.0 to 1.23.6 with certificate rotation, repeat this whenever a response takes
  10s. This sustains the overload: one 5,000-node cluster did not recover unaided. Before 1.31, a restarted API server
  also needs tens of seconds, sometimes over a minute, to fill its watch caches. Requests waiting for them delay all
  others.
fix:
  - causes: [cold-cache]
    say: Wait one or two minutes after an API server starts before stopping the next, or upgrade API servers to 1.31.
  - causes: [reconnect-storm]
    say: Upgrade kubelets to 1.24.
  - Add capacity first (CPU, memory, --max-requests-inflight).
  - To recover, stop the kubelets and start them in batches; pods keep running.
unless: |
  The cluster has fewer than 1,000 nodes, where no case has been reported. API server capacity is unknown, so the
  certainty is at most "possible".
inferred: >-
  The node count threshold and the one minute needed to fill watch caches are estimates.
sources:
  - https://github.com/kubernetes/kubernetes/issues/65954
  - https://github.com/kubernetes/kubernetes/pull/107781
  - https://github.com/kubernetes/kubernetes/issues/97991
  - https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/4568-resilient-watchcache-initialization
