severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, component: reachedComponent }
when: >-
  component.step == upgrade.planStep && component.component in upgrade.reaches && size(unmetGates(upgrade.to, component.gates)) > 0
say: >-
  {{component.component}} {{upgrade.to}} does not start with the feature gates {{unmetGates(upgrade.to, component.gates).join(", ")}}
identity: '{{component.component}} {{upgrade.to}} {{unmetGates(upgrade.to, component.gates).join(", ")}}'
blame:
  component.gates: 'a required feature gate is disabled'
  upgrade: 'upgrades to {{upgrade.to}}'
since: "1.35"
why: |
  An enabled feature gate depends on a disabled one. Since 1.35, the component logs "is enabled, but depends on features
  that are disabled" and exits. For example, GracefulNodeShutdown=false stops the kubelet, because
  GracefulNodeShutdownBasedOnPodPriority is enabled by default and requires it. AllAlpha and AllBeta apply to every gate
  of their stage that is not set explicitly.
fix: |
  Before upgrading, set both gates to the same value, or remove the setting if it is no longer needed.
unless: |
  Versions before 1.35, which start with any combination.
sources:
  - https://github.com/kubernetes/kubernetes/pull/133697
  - https://github.com/kubernetes/kubernetes/pull/133912
  - https://github.com/kubernetes/website/pull/55583
