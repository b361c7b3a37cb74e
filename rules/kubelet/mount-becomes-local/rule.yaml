severity: warning
meaning: harm
confidence: high
for: { host: host, workload: workload }
when: >-
  host.boots && !host.drained && affected("mountBecomesLocal", host.kubeletVersion) &&
  workload.nodes.exists(node, node in host.nodes) && "persistentVolumeClaim" in workload.volumes
say: >-
  after step {{host.step}} reboots {{host.node}}, kubelet {{host.kubeletVersion}} may skip a volume mount, so
  {{workload.name}} writes to the host disk
identity: '{{host.step}} {{host.node}} {{workload.name}}, {{host.kubeletVersion}}'
blame:
  host.kubeletVersion: "fixed in 1.26.13, 1.27.10, 1.28.6 and 1.29.1"
  workload.volumes: "may not be mounted after the reboot"
  host: 'rebooted without a drain'
why: |
  After a reboot, a pod may write to the host instead of its volume. Affected kubelets can start the pod without
  remounting the volume. The application sees an empty host directory and initializes it or keeps writing. That data is
  hidden when the volume is next mounted.
fix: |
  Drain the node before the reboot, or upgrade the kubelet first (1.26.13, 1.27.10, 1.28.6, 1.29.1, 1.30).
unless: |
  Nodes that are drained first: their pods start elsewhere, with their volumes.
sources:
  - https://github.com/kubernetes/kubernetes/pull/119923
  - https://github.com/kubernetes/kubernetes/issues/119921
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.26.md
  - https://github.com/kubernetes/kubernetes/blob/master/CHANGELOG/CHANGELOG-1.27.md
