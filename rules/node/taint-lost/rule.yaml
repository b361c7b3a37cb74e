severity: warning
meaning: harm
confidence: medium
for: { lost: lostLabel }
when: lost.kind == "taint"
say: >-
  step {{lost.step}} {{lost.certain ? "loses" : "may lose"}} the taint {{lost.text}} of {{plural(lost.nodes, "node")}},
  which the pool {{lost.pool}} does not set: other pods can be scheduled on the new nodes
identity: '{{lost.pool}} {{lost.text}}'
blame:
  lost: 'replaces the nodes'
  lost.text: 'only on the old nodes'
  lost.pool: 'does not set it'
why: |
  A taint that was added with kubectl is lost when its node is replaced. New nodes get only the taints of their pool.
  Other pods can then take the capacity that the taint reserved.
fix: |
  Add the taint to the pool before you replace its nodes.
unless: |
  The taint was temporary, or a launch template or a controller taints new nodes.
sources:
  - https://docs.aws.amazon.com/eks/latest/userguide/update-managed-node-group.html
  - https://learn.microsoft.com/azure/aks/use-node-taints
