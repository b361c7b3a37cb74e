severity: warning
meaning: harm
confidence: high
for: { step: step, dns: dns }
when: >-
  step.action in ["drain", "evict", "delete", "rollout", "restart"] && (step.component == "" || step.component ==
  "coredns") && (step.workload == "" || step.workload.contains("dns")) &&
  (dns.nodes.exists(node, node in step.allNodes) || step.action == "rollout" && step.workload.endsWith("coredns")) &&
  dns.provider == "coredns" && !("ready" in dns.plugins) &&
  !(has(dns.version) && dns.version.olderThan("1.5.0"))
say: >-
  CoreDNS has no ready plugin: after step {{step.id}}, the new pod receives queries before it can answer them
identity: '{{step.id}}'
blame:
  dns.plugins: 'no ready plugin'
  step.nodes: '{{step.action == "rollout" ? "replaces the CoreDNS pods" : "a CoreDNS pod runs here"}}'
explains: [dns-resolution]
why: |
  A new CoreDNS pod is Ready before it has loaded Services. Without the ready plugin, the readiness probe can check only
  the health endpoint, which succeeds immediately. Lookups of cluster names return SERVFAIL until the initial sync
  completes.
fix: |
  Add ready to the Corefile, and a readinessProbe on :8181/ready.
unless: |
  Plans that do not move a CoreDNS pod, and CoreDNS before 1.5.0, which does not have that plugin.
sources:
  - https://coredns.io/plugins/ready/
  - https://coredns.io/plugins/kubernetes/#startup
  - https://github.com/coredns/coredns/blob/master/notes/coredns-1.5.0.md
