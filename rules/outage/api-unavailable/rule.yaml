severity: outage.severity
confidence: high
for: { outage: outage }
when: outage.kind == "api-unavailable"
say: >-
  {{outage.fraction < 1.0 ? (outage.times > 1 && outage.fraction < 0.985 ? "up to " : "") + part(outage.fraction, "new
  API connections") + (outage.certainty == "possible" ? " may hang or fail" : " hang or fail") : outage.certainty ==
  "possible" ? "the API may be unavailable" : "the API is unavailable"}} {{outage.endless ? "from " + clock(outage.from)
  + (outage.balancerGone ? " until the load balancer is started" : " until an API server is started") :
  timespan(outage.from, outage.to, outage.times, outage.longest)}}{{outage.alone && !outage.endless ? ": there is no other
  API server" : outage.restored && !outage.endless ? " while etcd is restored" : outage.reason != "" ? ": " +
  outage.reason : ""}}
identity: >-
  {{outage.fraction < 1.0 ? (outage.times > 1 && outage.fraction < 0.985 ? "up to " : "") + part(outage.fraction,
  "new API connections") + (outage.certainty == "possible" ? " may hang" : " hang or fail") : outage.certainty == "possible" ?
  "the API may" : "the API does"}}, {{outage.endless ? clock(outage.from) + (outage.balancerGone ?
  " until somebody brings the balancer" : " until somebody brings an API") : between(outage.from, outage.to, outage.times,
  outage.longest)}}{{outage.alone && !outage.endless ? ": there is no other" : outage.restored && !outage.endless ? ": all API" :
  ""}}
why: |
  The Kubernetes API is fully or partly unavailable. Either no API server is reachable, or the load balancer sends some
  new connections to a stopped one. Running pods continue, but scheduling, self-healing and the plan's kubectl commands
  fail. A proxy without health checks (open-source nginx) skips an unresponsive backend after proxy_connect_timeout; 1s
  or 2s is enough.
fix: |
  Stop one API server at a time. Wait until each is back in rotation (gate: lb-member-up, apiserver-ready). Use a
  health check on /readyz. With a single API server, announce the downtime and do not move pods during it.
unless: |
  Stopping the only API server or restoring etcd is a warning, because the downtime is unavoidable. Clients connected to
  other servers are unaffected. An outage is informational if it ends before controllers can lose leadership (8s), or if
  it is partial and ends before clients try another server (30s).
sources:
  - https://kubernetes.io/docs/reference/using-api/health-checks/
  - https://github.com/kubernetes/kubeadm/blob/main/docs/ha-considerations.md
