severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, etcd: etcd }
when: >-
  upgrade.component == "etcd" && upgrade.from.olderThan("3.5.0") && upgrade.to.atLeast("3.5.0") &&
  etcd.authEnabled && !(has(etcd.members) && etcd.members > 0 && size(upgrade.nodes) >= etcd.members)
say: >-
  step {{upgrade.step}} upgrades etcd from {{upgrade.from}} to {{upgrade.to}}: a rolling upgrade is unsupported with
  authentication enabled
identity: '{{upgrade.step}} {{upgrade.from}} {{upgrade.to}}'
blame:
  etcd.authEnabled: "authentication is on"
  upgrade: "crosses 3.5"
why: |
  A rolling upgrade to etcd 3.5 is unsupported with authentication enabled. etcd 3.4 and 3.5 apply authentication
  differently. While both versions run in one cluster, members can end up with inconsistent permissions.
fix: |
  Disable authentication during the upgrade, or stop all members and upgrade them together.
unless: |
  etcd authentication is disabled. This is the kubeadm default, where the API server uses a client certificate.
  An upgrade of all members in one batch is not a rolling upgrade.
sources:
  - https://etcd.io/docs/v3.5/upgrades/upgrade_3_5/
