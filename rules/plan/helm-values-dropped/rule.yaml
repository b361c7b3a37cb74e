severity: warning
meaning: advice
confidence: high
for: { step: step }
when: '"resets-helm-values" in step.effects'
say: this upgrade resets all other values of the release to the defaults of the chart
identity: '{{step.planStep}}'
blame:
  step.command: 'sets a value, and keeps no other'
why: |
  A Helm upgrade that sets one value drops the others. Helm keeps the values of a release only if the command gives
  none. With --set, every value that an earlier install or upgrade has given returns to the default of the chart.
fix: |
  Add --reset-then-reuse-values, or pass the file with all values of the release.
unless: |
  The command has a values file, --install, --reuse-values, --reset-values or --reset-then-reuse-values.
sources:
  - https://github.com/helm/helm/blob/main/pkg/action/upgrade.go
