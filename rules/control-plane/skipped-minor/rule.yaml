severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade }
when: >-
  "kube-apiserver" in upgrade.reaches && upgrade.minors > 1
say: >-
  step {{upgrade.step}} upgrades the control plane by {{upgrade.minors}} minor versions at once ({{upgrade.from}} to
  {{upgrade.to}})
identity: '{{upgrade.step}} {{upgrade.from}} {{upgrade.to}}, {{upgrade.minors}}'
blame:
  upgrade: "from {{upgrade.from}}"
why: |
  The control plane skips a minor version. This is unsupported even with one API server, because each version migrates
  data from the previous one. kubeadm rejects the upgrade. Multiple API servers would also exceed the supported version
  skew.
fix: |
  Add a separate upgrade step and health check for each minor version.
unless: |
  The cluster is replaced by a new one instead of being upgraded in place.
sources:
  - https://kubernetes.io/releases/version-skew-policy/#kube-apiserver
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/kubeadm-upgrade/
