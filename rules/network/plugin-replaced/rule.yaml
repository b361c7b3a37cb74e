severity: warning
meaning: harm
confidence: low
for: { step: step, cluster: cluster }
when: >-
  step.networkPlugin != "" && step.networkPlugin != "cni" && !(cluster.cni in ["", "amazon-vpc-cni", "aws-vpc-cni", "azure-cni", step.networkPlugin])
say: >-
  the plan replaces {{cluster.cni}} with {{step.networkPlugin}}: old and new pods cannot communicate without routes
  between both networks
identity: '{{cluster.cni}} {{step.networkPlugin}}:'
blame:
  step: 'installs a different plugin'
  cluster.cni: 'current plugin'
why: |
  The plan replaces the network plugin in a running cluster. Pods keep their original network, so two pod networks exist
  until the last node is migrated. Services, DNS and webhooks that span both are reachable for only some clients.
  NetworkPolicies enforced by one plugin do not apply to the other.
fix: |
  Follow the new plugin's migration guide: use a separate CIDR and tunnel port, and route between the networks. Drain
  and reboot one node at a time, keeping DNS pods on both networks. Or migrate to a new cluster.
unless: |
  The plugin is only upgraded, or is commonly used with chaining (Amazon VPC CNI, Azure CNI).
inferred: |
  The new plugin is assumed to replace the old one rather than chain with it.
sources:
  - https://docs.cilium.io/en/stable/installation/k8s-install-migration/
  - https://docs.tigera.io/calico/latest/getting-started/kubernetes/flannel/migration-from-flannel
