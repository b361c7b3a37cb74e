severity: 'gate.certainty == "possible" ? "warning" : "error"'
meaning: harm
confidence: high
for: { gate: gate }
when: gate.never
say: >-
  gate {{gate.gate}} of step {{gate.step}} {{gate.certainty == "possible" ? "may block" : "blocks"}} indefinitely from
  {{clock(gate.since)}}: {{gate.why}}
identity: '{{gate.certainty == "possible" ? "may wait" : "waits"}} {{gate.gate}} of {{gate.step}}, {{clock(gate.since)}}: {{gate.why}}'
blame:
  gate: 'never passes'
why: |
  A gate can never pass. No earlier step makes its condition true, so the plan stalls and the operator may be tempted to
  skip the gate. Later steps are not simulated. The absence of findings for them does not mean that they are safe.
fix:
  - when: gate.gate == "lb-member-up"
    say: Enable the member before the gate.
  - If a host is down, start it before the gate.
  - when: gate.gate == "endpoints-on-nodes"
    say: If Service rules are stale, restart kube-proxy before the gate.
  - when: gate.opaque || gate.gate in ["pods-ready", "endpoints-in-api", "endpoints-on-nodes"]
    say: >-
      If pods are Pending, uncordon an eligible node before the gate. If new pods need the capacity of old ones, use
      maxSurge: 0 and maxUnavailable: 1.
  - Or change the condition.
unless: |
  The gate is a command, whose result cannot be simulated.
sources:
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
