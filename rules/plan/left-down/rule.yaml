severity: warning
meaning: harm
confidence: high
for: { step: step }
when: >-
  step.leavesDown
say: >-
  step {{step.id}} shuts down {{plural(step.planNodes, "node")}}, and no later step starts {{step.planNodes == 1 ? "it"
  : "them"}}
identity: '{{step.id}} {{plural(step.planNodes, "node")}}, {{step.planNodes == 1 ? "it" : "them"}}'
blame:
  step: "never started"
why: |
  Nodes remain powered off after the plan. A stopped control-plane node leaves two of three etcd members, so one more
  failure stops all writes. A stopped worker reduces capacity, and its DaemonSet pods and volumes stay unavailable.
fix: |
  Add a start step with a gate (node-ready, etcd-healthy) for each node, or a remove step to retire it.
unless: |
  Nodes that the plan starts, removes or replaces later, or whose Node objects it deletes.
sources:
  - https://etcd.io/docs/v3.5/faq/#why-an-odd-number-of-cluster-members
  - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#non-graceful-node-shutdown
