severity: warning
meaning: harm
confidence: high
for: { host: host, workload: workload }
when: >-
  host.action != "disconnect" &&
  affected("betaLabelsStuck", host.kubeletVersion) && ("beta.kubernetes.io/os" in workload.selects ||
  "beta.kubernetes.io/arch" in workload.selects)
say: >-
  after step {{host.step}}, kubelet {{host.kubeletVersion}} on {{host.node}} may reject pods of {{workload.name}} that
  select a beta label (NodeAffinity)
identity: '{{host.step}} {{workload.name}} {{host.node}}: {{host.kubeletVersion}}'
blame:
  workload.selects: "selects a beta label"
  host.kubeletVersion: "fixed in 1.19.5"
why: |
  Pods that select beta.kubernetes.io labels fail when their node starts. Kubelets 1.19.0 to 1.19.4 check existing pods
  before these labels are set, and permanently reject them with status NodeAffinity. Older kube-proxy and network plugin
  manifests use these labels.
fix: |
  Select kubernetes.io/os and kubernetes.io/arch, upgrade the kubelet to 1.19.5, or delete the pods that stay in
  NodeAffinity after the reboot.
unless: |
  Workloads that select kubernetes.io/os.
sources:
  - https://github.com/kubernetes/kubernetes/pull/96810
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.19.md
