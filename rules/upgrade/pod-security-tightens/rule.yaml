severity: warning
meaning: harm
confidence: high
for: { pod: refusedPod }
when: pod.version != ""
say: >-
  after the upgrade to {{pod.version}}, no pod of {{pod.workload}} can be replaced: {{pod.reason}}
identity: '{{pod.workload}}'
blame:
  pod: "its template is refused after the upgrade"
  pod.reason: "enforces the level"
why: |
  An upgrade makes the Pod Security level of a namespace stricter. A level without an enforce-version follows the API
  server: 1.23 begins to enforce the labels, and 1.34 forbids the field host in probes and lifecycle hooks. Running pods
  stay, so the refusal shows only when a node is drained.
fix: |
  Make the pod template meet the new version of the level before the upgrade. From 1.23, you can also keep the present
  version with the label pod-security.kubernetes.io/enforce-version.
unless: |
  The admission configuration exempts the namespace.
sources:
  - https://kubernetes.io/docs/concepts/security/pod-security-admission/
  - https://github.com/kubernetes/pod-security-admission/blob/master/policy/check_hostProbesAndhostLifecycle.go
