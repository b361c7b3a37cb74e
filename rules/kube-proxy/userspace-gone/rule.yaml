severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, node: reachedNode }
when: >-
  node.step == upgrade.planStep && "kube-proxy" in upgrade.reaches && upgrade.to.atLeast("1.26") && node.kubeProxyMode == "userspace"
say: >-
  kube-proxy {{upgrade.to}} has no userspace mode: it does not start on {{plural(node.count, "node")}}
identity: 'kube-proxy {{upgrade.to}} {{plural(node.count, "node")}}'
blame:
  node.kubeProxyMode: "userspace"
  upgrade: 'removes userspace mode'
why: |
  The new kube-proxy no longer supports userspace mode. The mode was removed in 1.26, so kube-proxy fails to start.
  Existing Service rules become stale and are lost at the next reboot.
fix: |
  Change to iptables first, and restart kube-proxy node by node.
unless: |
  Nodes in any other mode.
sources:
  - https://github.com/kubernetes/kubernetes/pull/112133
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.26.md
