apiVersion: premortem.dev/v1alpha1
kind: BreakingChanges
metadata:
  name: containerd
spec:
  date: "2026-09-16"
  sources:
    - https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md
    - https://github.com/containerd/containerd/blob/main/RELEASES.md
    - https://github.com/containerd/containerd/pull/14169
  component: containerd
  readFrom: "1.7"
  readUpTo: "2.4"
  changes:
    - id: old-images-and-shims
      since: "2.0"
      assumedInBundles: true
      unseen: the schema of images, the configuration of containerd, or the system calls of containers
      effect: images in Docker's schema 1 can no longer be pulled, the v1 runtime shims are gone, and the default seccomp profile forbids io_uring
      remedy: Check for old images, and for a custom containerd configuration such as that of a GPU runtime. Try your workloads on one upgraded node first.
      source: https://github.com/containerd/containerd/blob/main/docs/containerd-2.0.md
    - id: unprivileged-ports
      since: "2.0"
      for: [node]
      when: node.kernel.olderThan("4.11")
      resolvedBy: [enable_unprivileged_ports=false]
      effect: the CRI plugin now enables unprivileged ports and ICMP by default, and then refuses a kernel before 4.11
      remedy: Upgrade the kernel first, or set enable_unprivileged_ports and enable_unprivileged_icmp to false.
      source: https://github.com/containerd/containerd/blob/v2.0.0/internal/cri/config/config_kernel_linux.go
    - id: removed-settings
      since: "2.4"
      assumedInBundles: true
      unseen: the configuration of containerd
      effect: the settings bin_dir and enable_cdi and the deprecated settings for tracing are removed, and CreateContainer no longer restores a checkpoint
      remedy: Replace bin_dir with bin_dirs, and clear the other deprecation warnings of containerd first.
      source: https://github.com/containerd/containerd/pull/14169
