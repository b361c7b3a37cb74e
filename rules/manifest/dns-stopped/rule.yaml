severity: 'dns.deleted && !dns.snapshot ? "warning" : "error"'
meaning: harm
confidence: high
for: { dns: manifestDns }
when: dns.first && !dns.served
say: '{{dns.workload}} {{dns.deleted ? "is deleted" : "has no replicas"}}, and no other workload is known to serve cluster DNS'
identity: '{{dns.workload}}'
blame:
  dns.replicas: no DNS pod remains
why: |
  Cluster DNS is deleted or scaled to zero. Every DNS lookup in the cluster fails. Without a snapshot a deletion is a warning,
  because something outside the repository may serve DNS.
fix: |
  Keep at least two replicas until the replacement is running.
unless: |
  Another DNS workload has replicas.
sources:
  - https://kubernetes.io/docs/concepts/services-networking/dns-pod-service/
