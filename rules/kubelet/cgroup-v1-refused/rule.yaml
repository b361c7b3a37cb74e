severity: error
meaning: harm
confidence: high
for: { upgrade: upgrade, node: reachedNode }
when: >-
  node.step == upgrade.planStep && "kubelet" in upgrade.reaches && upgrade.from.olderThan("1.35") && upgrade.to.atLeast("1.35") &&
  !(has(node.kubeletVersion) && node.kubeletVersion.atLeast("1.35")) && node.cgroupVersion
  == "v1" && node.failCgroupV1
say: >-
  kubelet {{upgrade.to}} fails to start on {{plural(node.count, "node")}} with cgroup v1
identity: '{{plural(node.count, "node")}} run{{node.count == 1 ? "s" : ""}} {{upgrade.to}}'
blame:
  node.cgroupVersion: "cgroup v1"
  upgrade: 'requires cgroup v2'
why: |
  The new kubelet refuses to start on cgroup v1. failCgroupV1 defaults to true since 1.35, and kubeadm preflight checks
  fail. The control-plane upgrade only prints warnings; each node fails later, when it is upgraded. Kernels before 4.15
  support only cgroup v1 for containers.
fix: |
  Migrate to cgroup v2 with a newer node image, or with systemd.unified_cgroup_hierarchy=1 on kernel 5.8 or later. As a
  temporary measure, set failCgroupV1: false in the KubeletConfiguration.
unless: |
  failCgroupV1: false is set.
since: "1.35.0"
sources:
  - https://github.com/kubernetes/kubernetes/pull/134298
  - https://github.com/kubernetes/kubernetes/pull/134744
  - https://kubernetes.io/docs/concepts/architecture/cgroups/#deprecation-of-cgroup-v1
