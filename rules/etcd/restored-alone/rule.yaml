severity: error
meaning: harm
confidence: high
for: { restore: restore }
when: size(restore.members) > 0 && size(restore.others) > 0
say: >-
  step {{restore.step}} restores etcd only on {{restore.members}}, creating a separate cluster without
  {{restore.others}}
identity: '{{restore.step}} {{restore.members}} {{restore.others}} {{size(restore.others) == 1 ? "is" : "are"}}'
blame:
  restore.members: 'restores only some members'
why: |
  A snapshot is restored on only some etcd members. A restore creates new cluster and member IDs, so restored and old
  members reject each other ("cluster ID mismatch"). The old members continue separately or lose quorum. API servers
  write to diverging databases, and controllers act on outdated state.
fix: |
  Stop all API servers, restore the same snapshot on every member, start etcd, and then start the API servers. To repair
  one member, do not restore: remove it (etcd-member remove), clear its data directory and add it again. To rebuild from
  one member, add steps that remove the others first or add them again afterwards.
unless: |
  Members that are removed before the restore, or added again after it.
sources:
  - https://etcd.io/docs/v3.6/op-guide/recovery/
  - https://kubernetes.io/docs/tasks/administer-cluster/configure-upgrade-etcd/#restoring-an-etcd-cluster
