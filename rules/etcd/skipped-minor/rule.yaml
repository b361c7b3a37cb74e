severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade }
when: >-
  upgrade.component == "etcd" && upgrade.minors > 1
say: >-
  step {{upgrade.step}} upgrades etcd by {{upgrade.minors}} minor versions at once ({{upgrade.from}} to {{upgrade.to}})
identity: '{{upgrade.step}} {{upgrade.from}} {{upgrade.to}}, {{upgrade.minors}}'
blame:
  upgrade: "from {{upgrade.from}}"
why: |
  The etcd upgrade skips a minor version. Only adjacent minor versions can form a cluster, and data is migrated one
  minor version at a time. The first upgraded member may be unable to rejoin.
fix: |
  Upgrade all members to the latest patch of each intermediate minor version, and verify cluster health each time.
unless: |
  The upgrade spans one minor version, or etcd has no separate upgrade step.
sources:
  - https://etcd.io/docs/v3.6/upgrades/upgrade_3_6/
  - https://etcd.io/docs/v3.5/upgrades/upgrade_3_5/
