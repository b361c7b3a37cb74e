severity: 'halt.certainty == "possible" ? "warning" : "error"'
meaning: harm
confidence: high
for: { halt: halt }
when: halt.action != "drain"
say: >-
  step {{halt.step}} {{halt.certainty == "possible" ? "may block" : "blocks"}} the plan indefinitely from
  {{clock(halt.since)}}: {{halt.why}}
identity: '{{halt.certainty == "possible" ? "may wait" : "waits"}} {{halt.step}}, {{clock(halt.since)}}: {{halt.why}}'
blame:
  halt: 'cannot complete'
why: |
  A plan step cannot complete. etcd needs quorum to change membership and rejects changes that would lose it. Nodes
  cannot join while the API is unavailable. Later steps are not simulated. The absence of findings for them does not
  mean that they are safe.
fix:
  - Restore the unavailable component before this step.
  - when: halt.action in ["etcd-member", "add", "replace"]
    say: For etcd, remove the dead member first, then add the new one.
unless: |
  With --strict-reconfig-check=false, etcd removes the member and loses quorum instead.
sources:
  - https://etcd.io/docs/v3.6/op-guide/runtime-configuration/#cluster-reconfiguration-operations
  - https://github.com/etcd-io/etcd/blob/main/server/etcdserver/server.go
  - https://github.com/etcd-io/etcd/issues/21640
