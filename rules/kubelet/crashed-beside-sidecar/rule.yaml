severity: warning
meaning: harm
confidence: high
for: { step: step, client: reachedComponent }
when: >-
  client.step == step.planStep && step.action == "restart" && !step.drained && step.component == "kubelet" && client.component == "kubelet" &&
  affected("sidecarStopsRestarts", client.version)
say: >-
  after step {{step.id}}, kubelet {{client.version}} does not restart crashed containers in pods whose sidecar has a
  startup probe
identity: '{{step.id}} {{client.version}}'
blame:
  step: "restarted here"
  client.version: "fixed in 1.35.4"
why: |
  A restarted kubelet 1.35.0 to 1.35.3 leaves crashed containers stopped. It treats a sidecar (an init container with
  restartPolicy: Always) that has a startup probe as not yet started. If another container in that pod crashes, it shows
  0 restarts and nothing is logged. The pod stays unready until you delete it.
fix: |
  Upgrade the kubelet to 1.35.4 or later before it is restarted, or drain the node first.
unless: |
  The node is drained or rebooted, which recreates its containers, or no sidecar has a startup probe.
sources:
  - https://github.com/kubernetes/kubernetes/issues/136910
  - https://github.com/kubernetes/kubernetes/pull/137146
  - https://github.com/kubernetes/kubernetes/pull/137885
