severity: 'failedCall.certainty == "possible" ? "warning" : "error"'
meaning: harm
confidence: high
for: { failedCall: failedCall }
when: 'true'
say: >-
  step {{failedCall.step}} {{failedCall.certainty == "possible" ? "may fail" : "fails"}} at {{clock(failedCall.at)}}, and
  the plan {{failedCall.stops ? "gets no further" : "continues without it"}}: {{failedCall.why}}
identity: '{{failedCall.step}}: {{failedCall.why}}'
blame:
  failedCall: 'needs the API'
why: |
  A step calls the API while the request cannot succeed. That needs an API server, the quorum of etcd, and a Ready pod of
  each matching webhook whose failurePolicy is Fail. If the plan gets no further, its later steps are not simulated.
fix: |
  Move the step to a time at which the API and its webhooks work. A webhook keeps working if it has a replica on another node.
unless: |
  The step is repeated, and the API returns without a later step.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
