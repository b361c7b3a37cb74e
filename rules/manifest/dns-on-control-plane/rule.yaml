severity: 'dns.replicas == 1 ? "error" : "warning"'
meaning: harm
confidence: high
for: { dns: manifestDns }
when: dns.pinned && !dns.deleted && dns.workers
say: >-
  {{dns.workload}} is pinned to the control plane{{dns.replicas == 1 ? " and has one replica, so rebooting that node stops
  all DNS lookups" : ", so control-plane maintenance disrupts DNS and the API together"}}
identity: '{{dns.workload}}'
blame:
  dns.pinned: requires a control-plane node
why: |
  Cluster DNS is pinned to control-plane nodes. Control-plane maintenance then moves DNS pods while nodes may be unable to
  receive endpoint updates. This is an error with a single replica.
fix: |
  Remove the node selector or affinity, and spread at least two replicas over workers.
unless: |
  The snapshot shows a cluster without workers.
sources:
  - https://github.com/kubernetes/kubernetes/issues/107266
