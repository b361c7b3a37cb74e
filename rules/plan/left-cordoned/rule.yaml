severity: warning
meaning: advice
confidence: high
for: { step: step }
when: >-
  step.leavesCordoned && step.planNodes > 0
say: >-
  step {{step.id}} cordons {{plural(step.planNodes, "node")}}, and no later step uncordons {{step.planNodes == 1 ? "it"
  : "them"}}
identity: '{{step.id}} {{plural(step.planNodes, "node")}} {{step.planNodes == 1 ? "it" : "them"}}'
blame:
  step: "never uncordoned"
why: |
  Nodes remain cordoned after the plan. No pods are scheduled there and no alert fires. The capacity is missing at the
  next load peak, scaling event or drain. Cloud load balancers may also exclude cordoned nodes.
fix: |
  Add an uncordon or remove step for each node.
unless: |
  Nodes that the plan removes, replaces or shuts down.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
