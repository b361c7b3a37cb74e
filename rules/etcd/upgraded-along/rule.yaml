severity: 'affected("etcdLearnerPromotion", upgrade.etcd) && upgrade.from.olderThan("1.34") ? "error" : "warning"'
meaning: harm
confidence: medium
for: { upgrade: upgrade, etcd: etcd }
when: >-
  upgrade.component == "cluster" && upgrade.to.atLeast("1.34") && upgrade.to.olderThan("1.37") && etcd.topology ==
  "stacked" && etcd.members > 1 && (affected("etcdLearnerPromotion", upgrade.etcd) || affected("etcdZombieMembers",
  upgrade.etcd))
say: >-
  step {{upgrade.step}} (Kubernetes {{upgrade.to}}) also upgrades etcd {{upgrade.etcd}} to
  3.6{{upgrade.from.atLeast("1.34") ? " unless it is held back again" : ""}}: {{affected("etcdLearnerPromotion",
  upgrade.etcd) ? "promoted members revert to learners and may not start" : affected("etcdLearnerPropagated",
  upgrade.etcd) ? "promoted members can revert to learners and fail to start, and removed members can reappear" :
  "removed members can reappear"}}
identity: >-
  {{upgrade.step}} {{upgrade.etcd}} {{upgrade.to}}{{upgrade.from.atLeast("1.34") ? " unless it is held" : ""}}:
  {{affected("etcdLearnerPromotion", upgrade.etcd) ? "members that joined as learners count" : affected("etcdLearnerPropagated",
  upgrade.etcd) ? "members that joined as learners can" : "members that were"}}
blame:
  etcd.version: "{{affected('etcdLearnerPromotion', upgrade.etcd) ? 'before 3.5.20' : 'before 3.5.26'}}"
  upgrade: 'includes etcd 3.6'
why: |
  The Kubernetes upgrade moves etcd to 3.6 from an unsafe 3.5 release. kubeadm, k3s and RKE2 1.34 include etcd 3.6,
  which reads membership from a different store. That store can lack promotions (before 3.5.20), pass that error to
  replacement members (before 3.5.24), and retain removed members (before 3.5.26). kubeadm 1.29 and later joins
  control-plane nodes as learners. --etcd-upgrade=false postpones the problem only until the next upgrade.
fix:
  - Upgrade etcd to 3.5.26 or later, let it run, and check `etcdctl member list` before upgrading the cluster.
  - when: cluster.installer == "kubeadm"
    say: With kubeadm, set etcd.local.imageTag.
  - when: has(cluster.installer) && cluster.installer in ["k3s", "rke2"]
    say: The latest 1.33 patches of k3s and RKE2 already include etcd 3.6.
unless: |
  etcd is external, has one member, is upgraded to 3.5.26 first, or is pinned (permanently with etcd.local.imageTag, or
  once with --etcd-upgrade=false).
sources:
  - https://github.com/etcd-io/etcd/issues/20793
  - https://etcd.io/blog/2025/upgrade_from_3.5_to_3.6_issue/
  - https://etcd.io/blog/2025/zombie_members_upgrade/
  - https://github.com/etcd-io/etcd/pull/19563
  - https://github.com/etcd-io/etcd/pull/20995
  - https://github.com/kubernetes/kubernetes/pull/134779
  - https://github.com/kubernetes/kubernetes/pull/135271
