severity: 'size(lost.stranded) > 0 && lost.certain ? "error" : size(lost.selectedBy) > 0 ? "warning" : "info"'
meaning: harm
confidence: medium
for: { lost: lostLabel }
when: lost.kind == "label" && (lost.certain || size(lost.selectedBy) > 0)
say: >-
  step {{lost.step}} {{lost.certain ? "loses" : "may lose"}} the label {{lost.text}} of {{plural(lost.nodes, "node")}},
  which the pool {{lost.pool}} does not set{{size(lost.stranded) > 0 ? ": the pods of " + lost.stranded.join(", ") + " stay Pending" :
  size(lost.selectedBy) > 0 ? ": it is required by " + lost.selectedBy.join(", ") : ""}}
identity: '{{lost.pool}} {{lost.text}}'
blame:
  lost: 'replaces the nodes'
  lost.text: 'only on the old nodes'
  lost.pool: 'does not set it'
why: |
  A label that was added with kubectl is lost when its node is replaced. New nodes get only the labels of their pool.
  Pods that require the label cannot be scheduled on them, and DaemonSets that select it do not start there.
fix: |
  Add the label to the pool before you replace its nodes, or select a label that the pool sets.
unless: |
  A launch template, a DaemonSet or a controller labels new nodes.
sources:
  - https://docs.aws.amazon.com/eks/latest/userguide/update-managed-node-group.html
  - https://learn.microsoft.com/azure/aks/use-labels
