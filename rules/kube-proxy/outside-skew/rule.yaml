severity: warning
meaning: harm
confidence: high
for: { skew: skew }
when: >-
  skew.component == "kube-proxy" && skew.step != "" && (skew.ahead > 0 && (skew.changed || skew.lowered) || skew.behind > 3 || (skew.behind > 2 &&
  skew.version.olderThan("1.25")))
say: >-
  kube-proxy {{skew.version}} is {{skew.ahead > 0 ? "newer than kube-apiserver " + skew.oldest : string(skew.behind) + "
  minor versions behind kube-apiserver " + skew.newest}} from {{clock(skew.at)}}
identity: >-
  kube-proxy {{skew.version}} {{skew.ahead > 0 ? "newer than kube-apiserver " + skew.oldest : string(skew.behind) +
  " minors behind kube-apiserver " + skew.newest}} {{clock(skew.at)}}
blame:
  skew.step: '{{skew.ahead > 0 ? (skew.changed ? "upgraded before the last API server" : "downgrades kube-apiserver") : "upgrades kube-apiserver to " + skew.newest}}'
blocksUpgrade: true
why: |
  kube-proxy exceeds the supported version skew. It must not be newer than the API server, or more than three minor
  versions older (two before 1.25). Every node depends on it for Service routing, including during recovery.
fix: |
  For each minor version, upgrade the API servers, then kubelets, then kube-proxy. Downgrade in reverse order.
unless: |
  kubeadm 1.28 and later upgrades kube-proxy after all API servers. On k3s and RKE2 servers, it uses the local API
  server. Patch differences and nodes without kube-proxy are not reported.
sources:
  - https://github.com/kubernetes/kubernetes/pull/117660
  - https://kubernetes.io/releases/version-skew-policy/#kube-proxy
