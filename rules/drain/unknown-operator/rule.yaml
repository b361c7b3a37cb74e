severity: info
meaning: doubt
confidence: high
for: { budget: operatorBudget }
when: '!budget.known'
say: 'PodDisruptionBudget {{budget.name}} belongs to an unknown operator ({{budget.owner}}), which may change it during a drain'
identity: '{{budget.name}}'
blame:
  budget: owned by {{budget.owner}}
why: |
  An operator that is not simulated owns a PodDisruptionBudget. Operators tighten, replace or remove their budgets as
  their data recovers, so the drain may wait longer or less than predicted, and Ready pods may not be in sync.
fix: |
  Keep the budget, and follow the operator's procedure for node maintenance. Check its health between nodes.
unless: |
  The operator creates the budget once and never changes it.
sources:
  - https://github.com/rook/rook/blob/master/design/ceph/ceph-managed-disruptionbudgets.md
