severity: 'pod.tried ? "info" : "warning"'
meaning: harm
confidence: medium
for: { pod: recreation }
when: 'true'
say: >-
  step {{pod.step}} recreates {{pod.pod}} of {{pod.name}} with {{pod.field}} {{pod.template}} instead of
  {{pod.running}}{{pod.tried ? "" : ", which no Ready pod runs"}}
identity: '{{pod.name}}'
blame:
  pod: 'recreates the pod'
  pod.running: 'runs now'
  pod.template: 'the new pod gets this'
why: |
  A pod comes back from its template, not as it was. With the OnDelete strategy, or after a stalled rollout, the template
  can differ from the running pods for months. The maintenance then rolls out that change unnoticed.
fix: |
  Roll out the template, or revert it, before the maintenance.
unless: |
  The change is meant to be rolled out now, and has been tested.
sources:
  - https://github.com/kubernetes/test-infra/pull/11955
  - https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#update-strategies
