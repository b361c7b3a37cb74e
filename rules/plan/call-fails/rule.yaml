severity: 'failedCall.certainty == "possible" ? "warning" : "error"'
meaning: harm
confidence: high
for: { failedCall: failedCall }
when: 'true'
say: >-
  step {{failedCall.step}} {{failedCall.certainty == "possible" ? "may fail" : "fails"}} at {{clock(failedCall.at)}}, and
  the plan {{failedCall.stops ? "gets no further" : "continues without it"}}{{failedCall.leaves == "" ? "" : ", with " +
  failedCall.leaves}}: {{failedCall.why}}
identity: '{{failedCall.step}}: {{failedCall.why}}'
blame:
  failedCall: 'needs the API'
why: |
  A step calls the API while the request cannot succeed. That needs an API server, the quorum of etcd, and a Ready pod of
  each matching webhook whose failurePolicy is Fail. A call that is sent to one API server needs that server. If the plan is
  certain to get no further, its later steps are not simulated.
fix: |
  Repeat the call until it succeeds, or move the step to a time at which the API and its webhooks work. A webhook keeps working if it has a replica on another node.
unless: |
  The step is repeated, and the API returns without a later step.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/admission-webhooks-good-practices/
