severity: warning
meaning: harm
confidence: high
for: { step: step, cluster: cluster }
when: >-
  step.action in ["reboot", "shutdown"] && step.atOnce > 1 && affected("nodesDownShakeControlPlane",
  cluster.version)
say: >-
  step {{step.id}} stops {{step.atOnce}} nodes at once, which can destabilize a {{cluster.version}} control plane
identity: '{{step.id}} {{step.atOnce}} {{cluster.version}}'
blame:
  step.nodes: "{{step.atOnce}} at once"
why: |
  NotReady nodes can destabilize Kubernetes 1.16.0 to 1.16.7. Requests proxied to a few unresponsive nodes delay all
  other requests to the API server. Its own health checks fail while it waits.
fix: |
  Upgrade the control plane to 1.16.8 or later first, or stop one node at a time.
unless: |
  The plan stops one node at a time.
sources:
  - https://github.com/kubernetes/kubernetes/pull/88959
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.16.md
