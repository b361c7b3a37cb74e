severity: 'upgrade.restoresEtcd ? "warning" : "error"'
meaning: harm
confidence: medium
for: { upgrade: upgrade }
when: >-
  ("kube-apiserver" in upgrade.reaches || upgrade.component == "etcd") && upgrade.minors < 0 && !upgrade.providerRollback
say: >-
  step {{upgrade.step}} downgrades {{upgrade.component}} from {{upgrade.from}} to {{upgrade.to}}: stored data may be
  unreadable
identity: '{{upgrade.step}} {{upgrade.component}} {{upgrade.from}} {{upgrade.to}}:'
blame:
  upgrade: "older than {{upgrade.from}}"
why: |
  The plan downgrades the control plane by a minor version. The older version may be unable to read objects stored by
  the newer one, and kubeadm does not support downgrades. The failure appears only after the API server has stopped.
fix: |
  Restore the pre-upgrade etcd snapshot together with the old version. Rehearse this rollback first.
unless: |
  A plan that restores etcd gets a warning, because the input does not show which version wrote the snapshot.
  Patch downgrades are not reported. EKS can roll back one minor version for seven days after an upgrade, which is
  reported as a condition. etcd documents how to go back one minor version from 3.5 on, and has etcdctl downgrade from 3.6 on.
sources:
  - https://kubernetes.io/releases/version-skew-policy/
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/#recovering-from-a-failure-state
  - https://www.reddit.com/r/RedditEng/comments/11xx5o0/you_broke_reddit_the_piday_outage/
  - https://docs.aws.amazon.com/eks/latest/userguide/rollback-cluster.html
