severity: warning
meaning: harm
confidence: high
for: { skew: skew }
when: >-
  skew.component == "kubelet" && skew.step != "" && (skew.behind > 3 || (skew.behind > 2 &&
  skew.version.olderThan("1.25")))
say: >-
  kubelet {{skew.version}} on {{plural(skew.count, "node")}} is {{skew.behind}} minor versions behind kube-apiserver
  {{skew.newest}} from {{clock(skew.at)}}
identity: >-
  {{plural(skew.count, "kubelet")}} {{skew.version}} {{skew.count == 1 ? "is" : "are"}} {{skew.behind}} kube-apiserver
  {{skew.newest}} {{clock(skew.at)}}
blame:
  skew.step: 'upgrades kube-apiserver to {{skew.newest}}'
  skew.version: 'not upgraded'
blocksUpgrade: true
why: |
  Kubelets are too old for the upgraded API server. The supported skew is three minor versions, or two for kubelets
  before 1.25. Larger differences are untested, and the kubelet may request removed API versions.
fix: |
  Upgrade these kubelets first, or stop the control-plane upgrade one minor version earlier.
unless: |
  The nodes are removed before the API server is upgraded.
sources:
  - https://kubernetes.io/releases/version-skew-policy/#kubelet
