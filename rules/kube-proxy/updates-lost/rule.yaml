severity: '"kube-proxy" in step.thenRestarted || "host" in step.thenRestarted ? "info" : "warning"'
meaning: harm
confidence: high
for: { step: step, node: node }
when: >-
  step.action in ["drain", "evict", "delete", "rollout", "scale", "replace"] && (!has(node.kubeProxyMode) ||
  node.kubeProxyMode == "iptables") && affected("iptablesUpdatesLost", node.kubeProxyVersion)
say: >-
  kube-proxy {{node.kubeProxyVersion}} can miss endpoint updates for moved pods until its next full sync
identity: 'kube-proxy {{node.kubeProxyVersion}}'
blame:
  node.kubeProxyVersion: "fixed in 1.27.11, 1.28.7 and 1.29.2"
  step: "moves pods"
why: |
  kube-proxy can miss endpoint updates when pods move. In iptables mode, 1.27.0 to 1.27.10, 1.28.0 to 1.28.6 and 1.29.0
  to 1.29.1 have a race condition in partial syncs. Affected nodes route to deleted pods or omit new ones until the next
  full sync.
fix: |
  Upgrade kube-proxy first (1.27.11, 1.28.7, 1.29.2, 1.30), or restart it on the nodes after the pods have moved.
unless: |
  Nodes use another mode or no kube-proxy. This is informational if a later step restarts every kube-proxy; updates can
  be missing until then.
sources:
  - https://github.com/kubernetes/kubernetes/pull/122204
  - https://github.com/kubernetes/kubernetes/pull/122757
  - https://github.com/kubernetes/kubernetes/pull/122756
  - https://github.com/kubernetes/kubernetes/pull/122815
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.27.md
