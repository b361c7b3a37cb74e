severity: info
meaning: harm
confidence: low
for: { upgrade: upgrade, node: reachedNode }
when: >-
  node.step == upgrade.planStep && "kubelet" in upgrade.reaches && upgrade.from.olderThan("1.37") && upgrade.to.atLeast("1.37") &&
  !(has(node.kubeletVersion) && node.kubeletVersion.atLeast("1.37")) &&
  ["Red Hat", "Rocky Linux", "AlmaLinux", "Oracle Linux", "CentOS", "Fedora", "Bottlerocket"].exists(system, node.osImage.startsWith(system))
say: >-
  with kubelet {{upgrade.to}}, pods with different SELinux labels cannot share a volume on {{plural(node.count,
  "node")}} with {{node.osImage}}
identity: '{{upgrade.to}} {{plural(node.count, "node")}} {{node.osImage}} pods'
blame:
  node.osImage: 'enforces SELinux by default'
  upgrade: "mounts volumes with one label"
why: |
  Pods with different SELinux labels can no longer share a volume on a node. Up to 1.36, the runtime relabels every file
  for the latest pod. Since 1.37 (SELinuxMount), the volume is mounted with the first pod's label. A pod with another
  label, such as a privileged pod next to an unprivileged one, stays in ContainerCreating. This appears when pods move.
fix: |
  On 1.36, enable selinux-warning-controller in kube-controller-manager and review its events. Give pods that share a
  volume the same seLinuxOptions, or set seLinuxChangePolicy: Recursive.
unless: |
  SELinux is disabled or permissive, or the volumes are not shared.
inferred: |
  It is assumed that SELinux is enforcing and that pods with different labels share a volume. The inventory records
  neither.
since: "1.37.0"
sources:
  - https://github.com/kubernetes/kubernetes/pull/139956
  - https://kubernetes.io/blog/2026/04/22/breaking-changes-in-selinux-volume-labeling/
