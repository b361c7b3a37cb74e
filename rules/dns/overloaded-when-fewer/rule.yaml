severity: warning
meaning: harm
confidence: high
for: { loss: dnsLoss }
when: loss.left * loss.queriesPerSecondPerReplica < loss.peakQueriesPerSecond && loss.left > 0.0
say: >-
  step {{loss.step}} leaves {{string(int(loss.left))}} of {{string(int(loss.replicas))}} DNS pods, enough for
  {{string(int(loss.left * loss.queriesPerSecondPerReplica))}} of {{string(int(loss.peakQueriesPerSecond))}} queries per
  second at peak
identity: >-
  {{loss.step}} {{string(int(loss.left))}} {{string(int(loss.replicas))}} {{string(int(loss.left *
  loss.queriesPerSecondPerReplica))}} {{string(int(loss.peakQueriesPerSecond))}}
blame:
  loss.peakQueriesPerSecond: 'exceeds the remaining capacity'
  loss: 'stops nodes that run DNS pods'
why: |
  The remaining DNS pods cannot handle the query load. Queries for a stopped pod shift to the others immediately.
  Without spare capacity, they run out of CPU or memory and lookups fail on every node. At RebelMouse on 2025-05-19,
  terminating one pod at peak time caused a 30-minute outage.
fix: |
  First add at least as many DNS replicas as one batch stops, or work outside peak hours. NodeLocal DNSCache removes
  most of the load.
unless: |
  Plans that move the DNS pods off each node before it stops, or add enough replicas first.
sources:
  - https://status.rebelmouse.com/incidents/w170d4lz2bhl
  - https://kubernetes.io/docs/tasks/administer-cluster/nodelocaldns/
