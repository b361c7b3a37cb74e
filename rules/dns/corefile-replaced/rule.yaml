severity: warning
meaning: harm
confidence: medium
for: { upgrade: upgrade, cluster: cluster }
when: >-
  upgrade.component == "cluster" && (!has(cluster.installer) || cluster.installer == "kubeadm") && affected("corefileReplaced", upgrade.to)
say: >-
  kubeadm {{upgrade.to}} can overwrite a customized Corefile with the default
identity: '{{upgrade.to}}'
blame:
  upgrade: "fixed in 1.19.5 and 1.20.1"
why: |
  kubeadm can overwrite a customized Corefile. Affected versions discard custom forwarders, rewrites and stub zones.
  Lookups of external names that depend on them fail, although all health checks pass.
fix: |
  Upgrade to 1.19.5, 1.20.1 or later instead. Back up the ConfigMap first with
  `kubectl -n kube-system get configmap coredns -o yaml`.
unless: |
  The Corefile is the default one, or CoreDNS is not installed by kubeadm.
sources:
  - https://github.com/kubernetes/kubernetes/pull/97016
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.19.md
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.20.md
