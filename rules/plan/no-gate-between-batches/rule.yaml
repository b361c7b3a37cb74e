severity: warning
meaning: advice
confidence: medium
for: { roll: roll }
when: >-
  roll.batches > 2 && !roll.gated
say: >-
  step {{roll.step}} {{roll.action}}s {{roll.nodes}} nodes in {{roll.batches}} batches with no health check between them
identity: '{{roll.step}} {{roll.action}}s {{roll.nodes}} {{roll.batches}}'
blame:
  roll: 'continues even if a batch fails'
why: |
  The plan has no health check between batches. A fault on the first node, such as an unbootable kernel, a failing
  kubelet or a missing label, spreads to every node before you can detect it.
fix: |
  Add a gate (node-ready, pods-ready) or a command that fails on an unhealthy node. Run the first batch separately and
  check the result.
unless: |
  There are at most two batches, each batch runs a custom command, or a provider upgrades the node pool and waits for
  Ready nodes.
sources:
  - https://docs.aws.amazon.com/eks/latest/userguide/managed-node-update-behavior.html
  - https://sre.google/sre-book/reliable-product-launches/
  - https://kubernetes.io/docs/tasks/administer-cluster/kubeadm/upgrading-linux-nodes/
