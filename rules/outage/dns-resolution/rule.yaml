severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "dns-resolution"
say: >-
  DNS lookups{{outage.onlyPinned ? " that reuse a source port" : ""}} {{outage.certainty == "possible" ? "may fail" :
  "fail"}} on {{share(outage.nodes, outage.total, outage.exact)}} {{outage.endless ? "from " + clock(outage.from) +
  (outage.onlyPinned ? " until clients open a new socket" : outage.deaf ? " until " + outage.agent + " is restarted" : "
  until DNS pods run again") : timespan(outage.from, outage.to, outage.times, outage.longest)}}{{outage.onlyPinned ? "" :
  " (" + part(outage.fraction, "lookups") + " at peak)"}}{{outage.reason == "" ? "" : ": " + outage.reason}}
identity: >-
  {{outage.certainty == "possible" ? "may fail" : "fail"}}{{outage.onlyPinned ? " for clients" : ""}} on {{share(outage.nodes,
  outage.total, outage.exact)}}, {{outage.endless ? clock(outage.from) + (outage.onlyPinned ? " until they open" : outage.deaf ?
  " until " + outage.agent + " is restarted there" : " until DNS") : between(outage.from, outage.to, outage.times,
  outage.longest)}}{{outage.onlyPinned ? "" : ", " + part(outage.fraction, "lookups") + " at the worst"}}
why: |
  Cluster DNS lookups fail. Nodes send queries to DNS pods that no longer exist, because Service rules are stale, the
  pods were stopped, or conntrack entries still point to them. Lookups also fail when DNS is scaled to zero or cannot be
  scheduled. A client that reuses its source port, such as c-ares, keeps using the old address even after the rules are
  corrected. Its conntrack entry expires only after it is idle for the UDP timeout: 30s if it never had a reply,
  otherwise 120s, unless the node's sysctls differ.
fix:
  - causes: [network-cut]
    say: Drain the nodes of the DNS replicas before the network cut.
  - causes: [host-stopped, pods-evicted, pods-deleted, tainted]
    say: Run at least two DNS replicas. Spread the DNS replicas over nodes.
  - causes: [host-stopped, process-stopped, pods-evicted, tainted]
    say: Keep the DNS replicas in different batches.
  - causes: [pods-evicted, pods-deleted]
    when: '!("half-open" in outage.causes)'
    say: 'Wait until one replica has moved before you move the next (gate: pods-ready).'
  - causes: [host-stopped]
    say: Drain their nodes before stopping them.
  - causes: [half-open, no-backend, own-endpoint]
    say: Move the DNS pods before the nodes lose their API connections.
  - causes: [no-health-check, health-check-off]
    when: outage.agent == "kube-proxy"
    say: Or restart kube-proxy after each step that breaks those connections.
  - causes: [scaled]
    say: Do not scale DNS below two replicas.
  - causes: [dns-overloaded]
    say: Add DNS replicas first.
  - causes: [pods-evicted]
    when: outage.endless && !outage.deaf
    say: Keep a node schedulable for the DNS pods.
  - causes: [kubelet-stopped, runtime-stopped]
    say: Drain a node before you stop its kubelet or container runtime.
unless: |
  Failures of up to 5s are informational, as are possible failures limited to clients that reuse a source port.
sources:
  - https://github.com/kubernetes/kubernetes/issues/107266
  - https://www.kernel.org/doc/html/latest/networking/nf_conntrack-sysctl.html
  - https://c-ares.org/docs/ares_init_options.html
