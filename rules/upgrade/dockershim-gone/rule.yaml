severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, node: reachedNode }
when: >-
  node.step == upgrade.planStep && "kubelet" in upgrade.reaches && upgrade.from.olderThan("1.24") && upgrade.to.atLeast("1.24") &&
  !(has(node.kubeletVersion) && node.kubeletVersion.atLeast("1.24")) &&
  node.containerRuntimeVersion.startsWith("docker://") && !upgrade.runtimeSwitched && !node.usesCriDockerd
say: >-
  kubelet {{upgrade.to}} fails to start on {{plural(node.count, "node")}} with Docker: dockershim was removed
identity: '{{plural(node.count, "node")}} run{{node.count == 1 ? "s" : ""}} {{upgrade.to}}'
blame:
  node.containerRuntimeVersion: "Docker"
  upgrade: 'removes dockershim'
why: |
  The new kubelet cannot run containers with Docker. dockershim was removed in 1.24. The kubelet fails to start, the
  node becomes NotReady, and its containers keep running unmanaged.
fix: |
  Move the nodes to containerd or CRI-O first, one at a time, or install cri-dockerd and point the kubelet at it.
unless: |
  Nodes with cri-dockerd are unaffected but also report docker://. They are recognized by the kubelet's flags.
  A plan that sets --container-runtime-endpoint on a node before its upgrade is not reported.
since: "1.24.0"
until: not a defect; dockershim was removed permanently
sources:
  - https://github.com/kubernetes/kubernetes/pull/97252
  - https://kubernetes.io/docs/tasks/administer-cluster/migrating-from-dockershim/check-if-dockershim-removal-affects-you/
