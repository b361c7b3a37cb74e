severity: warning
meaning: harm
confidence: high
for: { drain: drain }
when: drain.despiteFailure != ""
say: step {{drain.despiteFailure}} runs even if step {{drain.planStep}} fails to drain its node
identity: '{{drain.planStep}} {{drain.despiteFailure}}'
blame:
  drain: 'its failure is ignored'
  drain.despiteFailure: 'affects the pods that are left'
why: |
  The plan continues after a failed drain. kubectl drain exits with an error when it times out or cannot evict a pod, and
  the remaining pods then stop with their node. No PodDisruptionBudget can hold the maintenance back.
fix:
  - when: drain.controller == ""
    say: Stop when the drain fails. In a script, end the command with `|| exit 1`. In a playbook, remove ignore_errors.
  - when: drain.controller != ""
    say: Wait until the controller reports that the node is drained, which a NodeMaintenance does with the phase Succeeded.
unless: |
  The plan skips the node or repeats the drain. Or the drain has no timeout, and its control-plane nodes have no pods to evict.
  The drain of a controller is reported only if it is still running when the node stops.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
