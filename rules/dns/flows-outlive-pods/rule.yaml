severity: warning
meaning: harm
confidence: high
for: { step: step, dns: dns, client: client }
when: >-
  step.action in ["drain", "evict", "delete", "reboot", "shutdown", "replace", "rollout", "restart"] &&
  (step.component == "" || step.component == "coredns") && (step.workload == "" || step.workload.contains("dns"))
  && !["external-dns", "node-local-dns", "nodelocaldns"].exists(name, step.workload.contains(name))
  && (size(step.nodes) == 0 ? step.component == "coredns" || step.workload.contains("dns") : dns.initialNodes.exists(node, node in step.allNodes)) && client.component == "kube-proxy" &&
  (affected("conntrackDeletedPods", client.version) || affected("conntrackReadiness", client.version)) &&
  !("deletes-conntrack-entries" in step.effectsAfter)
say: >-
  kube-proxy {{client.version}} leaves stale conntrack entries when DNS pods move: lookups that reuse a source port fail
identity: 'kube-proxy {{client.version}}'
blame:
  client.version: 'leaves stale conntrack entries'
  step: "moves a DNS pod"
explains: [dns-resolution]
why: |
  kube-proxy keeps UDP conntrack entries for deleted DNS pods. Versions 1.29.0 to 1.29.9, 1.30.0 to 1.30.5 and 1.31.0 to
  1.31.1 do not clear them. Versions 1.22.0 to 1.22.3 clear them before the new pod is ready. A resolver that reuses its
  socket, such as c-ares, refreshes the stale entry with every query.
fix: |
  Upgrade kube-proxy first (1.29.10, 1.30.6, 1.31.2). Or, after the move, set DNS_IP to the DNS Service's cluster IP and
  run `conntrack -D -p udp --orig-dst "$DNS_IP" --dport 53` on each node.
unless: |
  A later command runs conntrack -D, the nodes do not use kube-proxy, or clients use a new source port for each query.
sources:
  - https://github.com/kubernetes/kubernetes/pull/127780
  - https://github.com/kubernetes/kubernetes/pull/127806
  - https://github.com/kubernetes/kubernetes/pull/127807
  - https://github.com/kubernetes/kubernetes/pull/127808
  - https://github.com/kubernetes/kubernetes/pull/106163
  - https://github.com/kubernetes/kubernetes/pull/106239
  - https://github.com/kubernetes/kubernetes/issues/125467
