severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, component: reachedComponent }
when: >-
  component.step == upgrade.planStep && component.component in upgrade.reaches && size(lockedGates(upgrade.to, component.gates)) > 0
say: >-
  {{component.component}} {{upgrade.to}} does not start with {{lockedGates(upgrade.to, component.gates).join(", ")}}:
  the feature gate is locked
identity: '{{component.component}} {{upgrade.to}} {{lockedGates(upgrade.to, component.gates).join(", ")}}:'
blame:
  component.gates: "locked to the other value"
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  A feature gate is set to a value that the new version rejects. The gate of a stable feature is locked for several
  releases before removal. With any other value, the component logs "feature is locked" and exits. This often affects
  old workarounds: ExecProbeTimeout=false fails in 1.35.
fix: |
  Remove the setting on the current version, and verify that you no longer need it before upgrading.
unless: |
  The gate is set to its locked value. Gates locked before 1.30 are not checked. AllAlpha and AllBeta do not affect
  locked gates.
sources:
  - https://github.com/kubernetes/kubernetes/blob/v1.31.0/staging/src/k8s.io/component-base/featuregate/feature_gate.go
  - https://github.com/kubernetes/kubernetes/pull/134635
