severity: warning
meaning: harm
confidence: high
for: { upgrade: upgrade, node: reachedNode }
when: >-
  node.step == upgrade.planStep && ("kubelet" in upgrade.reaches || "kube-apiserver" in upgrade.reaches && node.osImage in upgrade.replaced) && upgrade.from.olderThan("1.33") && upgrade.to.atLeast("1.33") &&
  !(has(node.kubeletVersion) && node.kubeletVersion.atLeast("1.33")) &&
  node.kubeletVersion.contains("-eks-") && node.osImage == "Amazon Linux 2"
say: >-
  {{plural(node.count, "node")}} cannot be upgraded to {{upgrade.to}}: EKS publishes no Amazon Linux 2 image for it
identity: '{{plural(node.count, "node")}} run{{node.count == 1 ? "s" : ""}} {{upgrade.to}}'
blame:
  node.osImage: 'images end with 1.32'
  upgrade: 'no image for this version'
blocksUpgrade: true
why: |
  EKS has no Amazon Linux 2 image for this version. Images end with 1.32; later versions use Amazon Linux 2023 or
  Bottlerocket. The control-plane upgrade succeeds, but node groups then need an unplanned OS migration, with a new
  bootstrap process (nodeadm) and cgroup v2.
fix: |
  Migrate workloads to Amazon Linux 2023 or Bottlerocket node groups on the current version, then upgrade.
unless: |
  You build your own images, or the plan upgrades only the control plane and replaces none of these nodes.
since: "1.33.0"
sources:
  - https://docs.aws.amazon.com/eks/latest/userguide/eks-ami-deprecation-faqs.html
  - https://docs.aws.amazon.com/eks/latest/userguide/eks-optimized-ami.html
  - https://docs.aws.amazon.com/eks/latest/userguide/al2023.html
