severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, component: reachedComponent }
when: >-
  component.step == upgrade.planStep && component.component in upgrade.reaches && size(removedGates(upgrade.to, component.gates)) > 0
say: >-
  {{component.component}} {{upgrade.to}} does not start with the removed feature gate {{removedGates(upgrade.to,
  component.gates).join(", ")}}
identity: '{{component.component}} {{upgrade.to}} {{removedGates(upgrade.to, component.gates).join(", ")}}'
blame:
  component.gates: 'removed feature gate'
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  A component uses a feature gate that the new version removed. Components refuse to start with an unknown gate. Gates
  are removed several releases after a feature becomes stable, so a forgotten setting can break an upgrade.
fix: |
  Remove the gate before upgrading. Check all configured gates against the list of removed feature gates.
unless: |
  AllAlpha and AllBeta are valid in every version. Distribution-specific gates are not checked.
sources:
  - https://github.com/kubernetes/kubernetes/pull/130162
  - https://kubernetes.io/docs/reference/command-line-tools-reference/feature-gates-removed/
  - https://kubernetes.io/blog/2024/08/13/kubernetes-v1-31-release/
  - https://github.com/kubernetes/kubernetes/blob/v1.31.0/staging/src/k8s.io/component-base/featuregate/feature_gate.go
