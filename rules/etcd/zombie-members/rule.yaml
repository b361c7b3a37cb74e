severity: warning
meaning: harm
confidence: high
for: { upgrade: upgrade }
when: >-
  upgrade.component == "etcd" && upgrade.to.atLeast("3.6.0") && affected("etcdZombieMembers", upgrade.from) &&
  !affected("etcdLearnerPromotion", upgrade.from)
say: >-
  etcd can fail after step {{upgrade.step}} upgrades it from {{upgrade.from}} to {{upgrade.to}}: removed members can
  reappear{{affected("etcdLearnerPropagated", upgrade.from) ? " and promoted members can revert to learners" : ""}}
identity: >-
  {{upgrade.step}} {{upgrade.from}} {{upgrade.to}}: life{{affected("etcdLearnerPropagated", upgrade.from) ? ", members that joined"
  : ""}},
blame:
  upgrade: "from {{upgrade.from}}, without 3.5.26 or later in between"
why: |
  Removed members can reappear in etcd 3.6. etcd 3.5 keeps membership in two stores and reads the old one, while 3.6
  reads the new one. If they differ, nonexistent members count toward quorum. Version 3.5.26 synchronizes the stores.
  Before 3.5.24, a replacement member can also inherit outdated learner status, which prevents 3.6 from starting
  (etcd#20793).
fix: |
  Upgrade to 3.5.26 or later, let it run, and check `etcdctl member list` before upgrading to 3.6.
unless: |
  The plan upgrades to 3.5.26 or later first. Clusters that never removed a member are unaffected, but the inventory
  does not record this.
sources:
  - https://github.com/etcd-io/etcd/issues/20793
  - https://github.com/etcd-io/etcd/pull/20995
  - https://etcd.io/blog/2025/zombie_members_upgrade/
  - https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md
