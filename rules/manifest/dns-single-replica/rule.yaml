severity: warning
meaning: harm
confidence: high
for: { dns: manifestDns }
when: dns.replicas == 1 && dns.others == 0
say: '{{dns.workload}} has one replica, so draining its node stops all DNS lookups'
identity: '{{dns.workload}}'
blame:
  dns.replicas: the only DNS pod
why: |
  Cluster DNS has only one replica. Every DNS lookup in the cluster fails while that pod is evicted or its node is down, until
  a replacement is Ready and the nodes have its address.
fix: |
  Run at least two replicas on different nodes, with a PodDisruptionBudget.
unless: |
  Another workload serves cluster DNS too.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/dns-horizontal-autoscaling/
