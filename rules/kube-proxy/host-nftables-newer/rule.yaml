severity: warning
meaning: harm
confidence: low
for: { step: step, node: reachedNode }
when: >-
  node.step == step.planStep && node.kubeProxyMode == "nftables" && node.firstKubeProxyMode != "nftables" &&
  ((step.action == "restart" && step.component == "kube-proxy" || step.action == "reboot") && affected("nftSetsOfTheHost", node.kubeProxyVersion) ||
  step.action == "upgrade" && step.component in ["kube-proxy", "cluster", ""] && affected("nftSetsOfTheHost", step.version)) &&
  ["Debian GNU/Linux 13", "Ubuntu 26", "Fedora Linux 43", "Fedora Linux 44", "Red Hat Enterprise Linux 10", "AlmaLinux 10",
  "Rocky Linux 10", "Bottlerocket"].exists(system, node.osImage.startsWith(system))
say: >-
  Services may fail on {{plural(node.count, "node")}} with {{node.osImage}}: kube-proxy may be unable to write rules in
  nftables mode
identity: 'kube-proxy {{plural(node.count, "node")}} {{node.osImage}},'
blame:
  node.osImage: 'ships a newer nft than kube-proxy supports'
  step: "starts in the new mode here"
why: |
  The host's nftables version is too new for kube-proxy. nft 1.1.2 and later stores extra data with each set. The older
  nft in the kube-proxy image crashes on such sets, for example those of a firewall, and writes no rules. Services fail
  on the node once the rules of the previous mode are removed.
fix: |
  Upgrade kube-proxy to 1.34.10, 1.35.7, 1.36.3 or 1.37 first. Switch one node and check its kube-proxy log for
  "nftables sync failed" before continuing.
unless: |
  kube-proxy already runs in nftables mode on the node, or its image has a compatible nft.
inferred: |
  The host is assumed to use its distribution's nft and to create sets (firewalld, fail2ban, a network plugin). The
  inventory records neither.
sources:
  - https://github.com/kubernetes/kubernetes/issues/136786
  - https://github.com/kubernetes/kubernetes/pull/137501
  - https://github.com/kubernetes/kubernetes/issues/140898
  - https://github.com/kubernetes/kubernetes/pull/140405
