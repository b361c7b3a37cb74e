severity: outage.severity
meaning: harm
confidence: high
for: { outage: outage }
when: outage.kind == "etcd-no-quorum"
say: >-
  etcd {{outage.certainty == "possible" ? "may lose" : "loses"}} quorum {{outage.endless ? "from " + clock(outage.from)
  + " until a member is started" : timespan(outage.from, outage.to, outage.times, outage.longest)}}: API writes
  fail{{outage.alone && !outage.endless ? " because there is only one member" : outage.restored && !outage.endless ? "
  during the restore" : ""}}
identity: >-
  {{outage.certainty == "possible" ? "may have" : "has"}} {{outage.endless ? clock(outage.from) + " until a member" :
  between(outage.from, outage.to, outage.times, outage.longest)}}: API{{outage.alone && !outage.endless ? ", as it has" :
  outage.restored && !outage.endless ? " while it is restored" : ""}}
why: |
  etcd loses quorum and rejects writes. A write needs a majority of members: 2 of 3, or 3 of 5. The plan stops too many
  at once, or continues before a stopped member has rejoined. A Ready node does not prove that its etcd member is
  healthy.
fix:
  - causes: [network-cut]
    when: '!outage.alone'
    say: Keep a majority of the etcd members connected.
  - causes: [host-stopped, process-stopped]
    when: '!outage.alone && !outage.restored'
    say: Stop one member at a time.
  - causes: [host-stopped, process-stopped, etcd-membership]
    when: '!outage.alone && !outage.restored'
    say: 'Wait until `etcdctl endpoint health --cluster` reports all members healthy (gate: etcd-healthy).'
  - causes: [etcd-restored]
    when: outage.restored
    say: Announce the downtime of the restore.
  - when: outage.alone && !outage.restored
    say: With a single member, downtime is unavoidable; take a snapshot first.
unless: |
  A leader election of up to 5s is informational. Stopping the only member or restoring a snapshot is a warning. etcd
  hosts outside the plan are not checked.
sources:
  - https://etcd.io/docs/v3.5/op-guide/failures/
  - https://etcd.io/docs/v3.5/faq/
  - https://github.com/openshift/cluster-etcd-operator/pull/1663
