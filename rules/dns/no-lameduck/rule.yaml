severity: warning
meaning: harm
confidence: high
for: { step: step, dns: dns }
when: >-
  step.action in ["drain", "evict", "delete", "rollout", "restart"] && (step.component == "" || step.component ==
  "coredns") && (step.workload == "" || step.workload.contains("dns")) &&
  (dns.nodes.exists(node, node in step.allNodes) || step.action == "rollout" && step.workload.endsWith("coredns")) &&
  dns.provider == "coredns" && dns.lameduck < 5.0
say: >-
  step {{step.id}} moves a CoreDNS pod {{dns.lameduck == 0.0 ? "without a lameduck period" : "with a lameduck period of
  only " + string(dns.lameduck) + "s"}}: lookups fail while it terminates
identity: '{{step.id}} {{dns.lameduck == 0.0 ? "at once" : "after " + string(dns.lameduck) + " s"}}'
blame:
  dns.lameduck: "{{dns.lameduck == 0.0 ? 'no lameduck' : 'too short'}}"
  step.nodes: '{{step.action == "rollout" ? "replaces the CoreDNS pods" : "a CoreDNS pod runs here"}}'
explains: [dns-resolution]
why: |
  CoreDNS exits before nodes stop sending it queries. Removing a terminating pod from the Service rules of every node
  takes several seconds. The lameduck option keeps CoreDNS serving during that time. Without it, some lookups fail
  whenever a pod moves.
fix: |
  Add `health { lameduck 15s }` to the Corefile and set a longer terminationGracePeriodSeconds.
unless: |
  A node-local DNS cache prevents most of these failures, but not all.
sources:
  - https://coredns.io/plugins/health/
  - https://github.com/coredns/corefile-migration
