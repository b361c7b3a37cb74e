severity: warning
meaning: harm
confidence: high
for: { step: step, client: reachedComponent }
when: >-
  client.step == step.planStep && step.action in ["restart", "upgrade"] && step.component == "containerd" && client.component == "kubelet" &&
  !("kubelet" in client.thenRestarted || "host" in client.thenRestarted) && affected("cpuAfterContainerd", client.version)
say: >-
  after step {{step.id}}, kubelet {{client.version}} uses a full CPU core until it is restarted
identity: '{{step.id}} {{client.version}}'
blame:
  step: 'containerd restarts here'
  client.version: "fixed in 1.19.6 and 1.20.1"
why: |
  The kubelet uses a full CPU core after containerd restarts. Versions 1.19.0 to 1.19.5 and 1.20.0 loop on the broken
  connection. On small or busy nodes, this delays heartbeats and makes the node NotReady.
fix: |
  Restart the kubelet after containerd, or upgrade it to 1.19.6 or 1.20.1 first.
unless: |
  A later step restarts these kubelets or reboots their nodes.
sources:
  - https://github.com/kubernetes/kubernetes/pull/97175
  - https://github.com/kubernetes/kubernetes/pull/97176
