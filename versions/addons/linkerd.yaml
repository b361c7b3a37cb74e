# Edge releases have no range.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: linkerd
spec:
  date: "2026-08-20"
  sources:
    - https://github.com/linkerd/website/blob/main/linkerd.io/content/2-edge/reference/k8s-versions.md
  name: Linkerd
  components: [linkerd, linkerd-control-plane]
  apiGroups: [linkerd.io]
  area: network
  images: [linkerd/controller]
  otherImages: [linkerd/policy-controller]
  tagPrefix: stable-
  newestKubernetes: "1.36"
  releases:
    - { from: "2.10", minKubernetes: "1.16", maxKubernetes: "1.23" }
    - { from: "2.11", minKubernetes: "1.16", maxKubernetes: "1.23" }
    - { from: "2.11.1", minKubernetes: "1.17", maxKubernetes: "1.23" }
    - { from: "2.12", minKubernetes: "1.21", maxKubernetes: "1.24" }
    - { from: "2.13", to: "2.14", minKubernetes: "1.21", maxKubernetes: "1.28" }
    - { from: "2.15", to: "2.16", minKubernetes: "1.22", maxKubernetes: "1.29" }
    - { from: "2.17", minKubernetes: "1.22", maxKubernetes: "1.31" }
    - { from: "2.18", minKubernetes: "1.22", maxKubernetes: "1.32" }
    - { from: "2.19", minKubernetes: "1.22", maxKubernetes: "1.35" }
    - { from: "2.20", minKubernetes: "1.31", maxKubernetes: "1.35" }
