severity: warning
meaning: harm
confidence: high
for: { drain: drain }
when: drain.earlyUncordon != ""
say: step {{drain.earlyUncordon}} uncordons a node while it is still Ready and its maintenance is yet to come
identity: '{{drain.earlyUncordon}}'
blame:
  drain.earlyUncordon: 'the empty node can receive pods from here on'
why: |
  A drained node becomes schedulable before its maintenance. A reboot command returns at once, and the Node stays Ready
  until its grace period expires. Pods that are scheduled there meanwhile do not run until the node is back.
fix: |
  After the reboot, wait until the node has a new boot ID and is Ready, and only then uncordon it.
unless: |
  The node is NotReady or back when it is uncordoned.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
