severity: error
meaning: harm
confidence: high
for: { step: step, node: reachedNode }
when: >-
  node.step == step.planStep && node.kubeProxyMode == "nftables" && !node.allowsNftables &&
  ((step.action == "restart" && step.component == "kube-proxy" || step.action == "reboot") && !node.kubeProxyVersion.atLeast("1.31") ||
  step.action == "upgrade" && step.component in ["kube-proxy", "cluster", ""] && !step.version.atLeast("1.31"))
say: >-
  kube-proxy {{step.action == "upgrade" ? step.version : node.kubeProxyVersion}} does not start in nftables mode on
  {{plural(node.count, "node")}}: feature gate NFTablesProxyMode is not enabled
identity: 'kube-proxy {{step.action == "upgrade" ? step.version : node.kubeProxyVersion}} {{plural(node.count, "node")}}:'
blame:
  step: 'restarts here'
  node.kubeProxyMode: "nftables"
why: |
  This kube-proxy version does not enable nftables mode. The mode was added in 1.29 behind the NFTablesProxyMode feature
  gate and is enabled by default since 1.31. Without it, kube-proxy exits at startup. Existing Service rules become
  stale and are lost at the next reboot.
fix: |
  Upgrade kube-proxy to at least 1.31 (preferably 1.33), or keep the current mode. Switch one node and check its
  kube-proxy log before continuing.
unless: |
  kube-proxy 1.29 or 1.30 enables the gate in featureGates.
until: "1.31.0"
sources:
  - https://github.com/kubernetes/kubernetes/pull/124383
  - https://github.com/kubernetes/enhancements/tree/master/keps/sig-network/3866-nftables-proxy
