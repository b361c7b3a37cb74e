severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, etcd: etcd, cluster: cluster }
when: >-
  upgrade.component == "cluster" && upgrade.from.olderThan("1.31") && upgrade.to.atLeast("1.31") && etcd.topology ==
  "stacked" && (!has(cluster.installer) || cluster.installer == "kubeadm") && affected("etcdNoHealthEndpoints", etcd.version)
say: >-
  etcd {{etcd.version}} restarts repeatedly: it lacks /livez and /readyz, which kubeadm 1.31 and later probes
identity: '/livez /readyz {{etcd.version}}'
blame:
  upgrade: 'adds the new probes'
  etcd.version: 'the endpoints require 3.5.11'
why: |
  kubeadm 1.31 probes endpoints that etcd before 3.5.11 lacks. It regenerates the static pod manifest with /livez and
  /readyz probes. An older image, pinned by configuration or a mirror, returns 404, and the kubelet keeps restarting it.
fix: |
  Upgrade etcd to 3.5.11 or later first, or let kubeadm choose the image (no local.imageTag in its
  ClusterConfiguration).
unless: |
  etcd is external, or the installer is not kubeadm (k3s, RKE2). kubeadm 1.30 already includes 3.5.11 or later, so an
  older version implies a pinned image that the upgrade keeps.
sources:
  - https://github.com/kubernetes/kubernetes/pull/122265
  - https://github.com/kubernetes/kubernetes/pull/124465
  - https://github.com/etcd-io/etcd/pull/17039
  - https://github.com/etcd-io/etcd/pull/17128
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.31.md
