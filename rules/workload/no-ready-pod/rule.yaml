severity: warning
meaning: harm
confidence: medium
for: { harm: podHarm }
when: harm.kind == "no-ready-pod"
say: '{{harm.description}}'
identity: 'workload/{{harm.workload}}'
blame:
  harm.workload: 'has no other Ready pod'
why: |
  A workload without a Service has no Ready pod. Nothing shows who uses the workload, so its absence counts if it
  lasts longer than two minutes, or if the workload may take requests in another way, such as a host port. A pod that
  serves only its own node never counts. This is checked for a plan with one drain, and by waves.
fix: |
  Keep a Ready replica on another node, if the workload supports several. Otherwise agree on the downtime with the
  workload owner.
unless: |
  The gap affects no user: tolerate the downtime of the workload.
sources:
  - https://kubernetes.io/docs/concepts/workloads/pods/disruptions/
