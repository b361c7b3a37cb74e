severity: 'selection.what == "route reflectors" ? "error" : "warning"'
meaning: harm
confidence: high
for: { removal: removal, selection: selection }
when: removal.label == selection.label && (!has(removal.applies) || removal.applies)
say: >-
  step {{removal.step}} removes node label {{removal.label}} ({{removal.by}} v{{removal.version}} and later), which
  {{selection.what == "route reflectors" ? "selects the route reflectors" : selection.what + " selects"}}
identity: >-
  {{removal.step}} {{removal.label}} ({{removal.by}} v{{removal.version}} {{selection.what == "route reflectors" ? "the route" :
  selection.what + " picks its nodes"}}
blame:
  selection: 'no longer matches any node'
  removal: 'removes {{removal.label}}'
since: "1.24.0"
until: not a defect; clusters that were not upgraded by kubeadm may keep the label
explains: [pod-network]
why: |
  An upgrade removes a node label that a selector uses. After upgrading the first control-plane node to 1.24, kubeadm
  removes node-role.kubernetes.io/master from all nodes. It keeps node-role.kubernetes.io/control-plane, set since 1.20.
  Old selectors silently stop matching. Calico route reflectors lose their peerings, which breaks the whole pod network
  (Reddit, 2023-03-14, 314 minutes). DaemonSet pods are deleted immediately. Deployment pods keep running, but their
  replacements stay Pending. Required node affinity is affected if every term needs the label.
fix: |
  Before upgrading, select node-role.kubernetes.io/control-plane or, preferably, your own label. Search for the old
  label in nodeSelectors, affinities, BGPPeers, charts, alerts and scripts.
unless: |
  The installer is not kubeadm, or you restore the label manually.
sources:
  - https://github.com/kubernetes/kubernetes/pull/107533
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.24.md
  - https://github.com/kubernetes/enhancements/tree/master/keps/sig-cluster-lifecycle/kubeadm/2067-rename-master-label-taint
  - https://www.reddit.com/r/RedditEng/comments/11xx5o0/
