severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade }
when: >-
  upgrade.component == "etcd" && upgrade.to.atLeast("3.6.0") && affected("etcdLearnerPromotion", upgrade.from)
say: >-
  etcd may fail to start after step {{upgrade.step}} upgrades it from {{upgrade.from}} to {{upgrade.to}}: promoted
  members revert to learners
identity: '{{upgrade.step}} {{upgrade.from}} {{upgrade.to}}:'
blame:
  upgrade: "from {{upgrade.from}}, without 3.5.20 or later in between"
why: |
  etcd 3.6 loses learner promotions made before 3.5.20. Those versions record promotions only in the old store, but 3.6
  reads the v3 store. Each upgraded member then finds too many learners and refuses to start.
fix: |
  Upgrade to the latest 3.5 (at least 3.5.26), let it run, and check `etcdctl member list` before upgrading to 3.6.
unless: |
  The plan upgrades to 3.5.20 or later first. Clusters that never had learners are unaffected, but the inventory does
  not record this.
sources:
  - https://github.com/etcd-io/etcd/pull/19563
  - https://github.com/etcd-io/etcd/pull/20797
  - https://etcd.io/blog/2025/upgrade_from_3.5_to_3.6_issue/
  - https://github.com/etcd-io/etcd/blob/main/CHANGELOG/CHANGELOG-3.5.md
