severity: 'upgrade.component == "cluster" && upgrade.etcd.olderThan("3.6") ? "error" : "warning"'
meaning: harm
confidence: medium
for: { upgrade: upgrade, etcd: etcd }
when: >-
  !(has(etcd.members) && etcd.members == 1) && (upgrade.component == "etcd" && upgrade.to.atLeast("3.7") &&
  affected("etcdBesideNext", upgrade.from) || upgrade.component == "cluster" && upgrade.to.atLeast("1.37") &&
  etcd.topology == "stacked" && (upgrade.etcd.olderThan("3.6") || affected("etcdBesideNext", upgrade.etcd)))
say: >-
  {{upgrade.component == "etcd" ? "step " + upgrade.step + " upgrades etcd from " + upgrade.from + " to " + upgrade.to :
  "Kubernetes " + upgrade.to + " also upgrades etcd from " + upgrade.etcd + " to 3.7"}}: {{upgrade.component ==
  "cluster" && upgrade.etcd.olderThan("3.6") ? "it skips 3.6, so old and new members are incompatible" : "members before
  3.6.11 may be incompatible"}}
identity: >-
  {{upgrade.component == "etcd" ? upgrade.step + " takes etcd from " + upgrade.from + " to " + upgrade.to : "Kubernetes " +
  upgrade.to + " takes etcd from " + upgrade.etcd + " to 3.7 along"}}: {{upgrade.component == "cluster" &&
  upgrade.etcd.olderThan("3.6") ? "it skips" : "members before"}}
blame:
  upgrade: '{{upgrade.component == "etcd" ? "from " + upgrade.from : "brings etcd 3.7"}}'
  etcd.version: "before 3.6.11"
why: |
  etcd is too old for a rolling upgrade to 3.7. Every member must run 3.6.11 or later, because older ones may fail
  alongside upgraded members. With one of three down for the upgrade, another failure loses quorum. kubeadm 1.37
  includes etcd 3.7, so a cluster upgrade also upgrades etcd.
fix:
  - Upgrade all members to 3.6.11 or later and verify their health first.
  - when: cluster.installer == "kubeadm" && etcd.topology == "stacked"
    say: >-
      With kubeadm, set etcd.local.imageTag or install a later patch of your current minor version. `kubeadm config
      images list` shows its etcd version.
unless: |
  etcd has one member, is external during a Kubernetes upgrade, is pinned (etcd.local.imageTag, --etcd-upgrade=false),
  or is upgraded to 3.6.11 or later first.
sources:
  - https://etcd.io/docs/v3.7/upgrades/upgrade_3_7/
  - https://github.com/etcd-io/website/pull/1168
  - https://github.com/kubernetes/kubernetes/pull/140333
