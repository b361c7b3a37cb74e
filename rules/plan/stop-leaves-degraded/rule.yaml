severity: warning
meaning: harm
confidence: high
for: { earlyEnd: earlyEnd }
when: earlyEnd.effect != ""
say: 'if the plan stops at step {{earlyEnd.step}}, it leaves {{earlyEnd.leaves}}: {{earlyEnd.effect}}'
identity: '{{earlyEnd.step}} {{earlyEnd.effect}}'
blame:
  earlyEnd: 'the plan can stop here'
why: |
  A run that stops early leaves the cluster degraded. The steps that would undo the earlier ones never run, so the
  cluster lacks a function, its redundancy or most of its capacity until someone notices.
fix: |
  Prevent the failure. To limit what any stop leaves, take one node out of service at a time, or undo the steps in a handler.
unless: |
  A trap, rescue or always section undoes steps after the failure.
sources:
  - https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
