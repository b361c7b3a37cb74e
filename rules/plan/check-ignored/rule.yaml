severity: warning
meaning: harm
confidence: high
for: { gate: gate }
when: gate.despiteFailure != ""
say: the plan stops the next member of the control plane even if the last one fails its health check
identity: '{{gate.step}} {{gate.despiteFailure}}'
blame:
  gate: 'its failure is ignored'
  gate.despiteFailure: 'stops the next member'
why: |
  The plan continues after a failed health check of the control plane. If the change keeps one member from starting, the
  plan makes the same change to the next one. Then etcd loses its quorum, or no API server is left.
fix: |
  Stop when the check fails. In a script, use `set -e`, end the command with `|| exit 1`, or exit when a loop gives up.
  In a playbook, remove ignore_errors and failed_when.
unless: |
  Another gate between the two members holds the plan, or the plan stops no further member.
sources:
  - https://etcd.io/docs/v3.5/op-guide/failures/
