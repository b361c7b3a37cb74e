severity: outage.severity
meaning: harm
confidence: medium
for: { outage: outage }
when: outage.kind == "data-unavailable"
say: >-
  {{outage.target}} {{outage.certainty == "possible" ? "may be" : outage.many ? "are" : "is"}} unavailable
  {{outage.endless ? "from " + clock(outage.from) : timespan(outage.from, outage.to, outage.times, outage.longest)}}:
  {{outage.reason}}
identity: '{{outage.target}}'
why: |
  Replicated data has too few copies in sync. A pod of a storage system or database is Ready before it has caught up. If
  the next node stops in that time, or several stop together, some reads or writes fail.
fix:
  - causes: [host-stopped, pods-evicted]
    say: Drain one node at a time.
  - Add a gate that checks the recovery of the storage system or database.
unless: |
  The affected nodes share no data, or the replicas catch up before the next node stops.
sources:
  - https://github.com/strimzi/drain-cleaner/blob/main/README.md
  - https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md
