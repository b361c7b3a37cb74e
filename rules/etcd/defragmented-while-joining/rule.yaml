severity: error
meaning: harm
confidence: high
for: { defrag: step, member: step, etcd: etcd }
when: >-
  defrag.action == "defrag" && member.action == "etcd-member" && member.operation in ["add", "replace"] &&
  affected("etcdDefragSnapshot", etcd.version)
say: >-
  step {{defrag.id}} defragments etcd {{etcd.version}} and step {{member.id}} adds a member, whose data can be corrupted
identity: '{{defrag.id}} {{etcd.version}} {{member.id}}'
blame:
  defrag: "defragments here"
  member: 'the new member receives a snapshot'
why: |
  Defragmenting while an etcd member joins can corrupt its data. A new or lagging member receives a snapshot of the
  database. If defragmentation replaces the file at the same time, the member can keep serving and voting with corrupt
  data.
fix: |
  Defragment and add members in separate windows, or upgrade to 3.4.38, 3.5.23 or 3.6.5 first.
unless: |
  No member is added or replaced in the plan.
sources:
  - https://github.com/etcd-io/etcd/pull/20659
  - https://github.com/etcd-io/etcd/pull/20653
  - https://github.com/etcd-io/etcd/pull/20650
