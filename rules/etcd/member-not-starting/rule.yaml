severity: warning
meaning: harm
confidence: high
for: { etcd: etcd, stop: stop }
when: >-
  stop.action != "disconnect" &&
  affected("etcdLearnerReplay", etcd.version) && etcd.topology == "stacked" && etcd.members > 1
say: >-
  etcd {{etcd.version}} on {{stop.node}} may fail to restart after step {{stop.step}}: promoted members can revert to
  learners
identity: '{{etcd.version}} {{stop.node}} {{stop.step}}:'
blame:
  etcd.version: "fixed in 3.6.4"
  stop: 'etcd restarts after this step'
explains: [etcd-no-quorum]
why: |
  etcd 3.6.0 to 3.6.3 may fail to restart. At startup, a member replays recent learner promotions against the wrong
  store and fails with "too many learner members in cluster". kubeadm 1.29 and later, k3s and RKE2 all join
  control-plane nodes as learners.
fix: |
  Upgrade etcd to 3.6.4 or later first, one member at a time, with a snapshot taken before.
unless: |
  etcd has one member, or the plan does not touch its hosts. Clusters that never had learners are unaffected, but the
  inventory does not record this.
sources:
  - https://github.com/etcd-io/etcd/issues/20340
  - https://github.com/etcd-io/etcd/pull/20387
