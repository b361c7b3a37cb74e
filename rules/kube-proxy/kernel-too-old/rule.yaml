severity: error
meaning: harm
confidence: high
for: { step: step, node: reachedNode }
when: >-
  node.step == step.planStep && (step.action == "upgrade" && step.component in ["kube-proxy", "cluster", ""] && step.version.atLeast("1.33") ||
  (step.action == "restart" && step.component == "kube-proxy" || step.action == "reboot") && node.kubeProxyVersion.atLeast("1.33")) &&
  node.kubeProxyMode == "nftables" && !node.skipsKernelCheck && node.kernelVersion.olderThan("5.13")
say: >-
  kube-proxy fails to start in nftables mode on {{plural(node.count, "node")}} with kernel {{node.kernelVersion}}
identity: 'kube-proxy {{node.kernelVersion}} {{plural(node.count, "node")}}'
blame:
  node.kernelVersion: "older than 5.13"
  step: 'restarts here'
why: |
  kube-proxy in nftables mode requires kernel 5.13 or later. It exits on older kernels regardless of distribution
  backports. The check is inverted in 1.31 and 1.32, so the failure first appears after upgrading to 1.33.
fix: |
  Upgrade the kernel or use iptables mode. If the kernel has the required backports, set
  KUBE_PROXY_NFTABLES_SKIP_KERNEL_VERSION_CHECK.
unless: |
  Other modes, versions before 1.33, and nodes on which the check is skipped (environment of kube-proxy).
since: "1.33.0"
sources:
  - https://github.com/kubernetes/kubernetes/pull/124152
  - https://github.com/kubernetes/kubernetes/pull/130401
