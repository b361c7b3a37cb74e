severity: warning
meaning: harm
confidence: high
for: { start: kubeletStart }
when: >-
  affected("volumeReconstruction", start.version) &&
  !(has(start.gates) && "NewVolumeManagerReconstruction=false" in start.gates)
say: >-
  after step {{start.step}}, kubelet {{start.version}} on {{start.count == 1 ? start.node : plural(start.count,
  "node")}} may fail to reconstruct volumes and start pods, including static pods
identity: '{{start.step}} {{start.version}} {{start.count == 1 ? start.node : plural(start.count, "node")}}'
blame:
  start: 'restarts here'
  start.version: "fixed in 1.27.2"
why: |
  Kubelet 1.27.0 and 1.27.1 may not start pods after a restart. Volume reconstruction needs the API server, even for
  hostPath volumes. On a control-plane node this deadlocks, because the API server is a static pod waiting for the same
  kubelet.
fix: |
  Upgrade the kubelet to 1.27.2 or later first, or disable the NewVolumeManagerReconstruction feature gate.
unless: |
  The feature gate is off.
sources:
  - https://github.com/kubernetes/kubernetes/issues/117745
  - https://github.com/kubernetes/kubernetes/pull/117751
  - https://github.com/kubernetes/kubernetes/pull/117752
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.27.md
