# No image has the version of Flux: Flux 2.N ships kustomize-controller 1.N.
# The minimum is that of `flux check`, and the maximum that of the announcement of each release.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: flux
spec:
  date: "2026-07-24"
  sources:
    - https://github.com/fluxcd/website/tree/main/content/en/blog
    - https://github.com/fluxcd/flux2/blob/v2.9.4/cmd/flux/check.go
  name: Flux kustomize-controller
  apiGroups: [toolkit.fluxcd.io]
  images: [fluxcd/kustomize-controller]
  otherImages:
    - fluxcd/source-controller
    - fluxcd/helm-controller
    - fluxcd/notification-controller
    - fluxcd/image-automation-controller
    - fluxcd/image-reflector-controller
  newestKubernetes: "1.36"
  releases:
    - { from: "1.0", minKubernetes: "1.24", checkedUpTo: "1.27" }
    - { from: "1.1", minKubernetes: "1.25", checkedUpTo: "1.28" }
    - { from: "1.2", minKubernetes: "1.26", checkedUpTo: "1.29" }
    - { from: "1.3", minKubernetes: "1.28", maxKubernetes: "1.30" }
    - { from: "1.4", minKubernetes: "1.28", maxKubernetes: "1.31" }
    - { from: "1.5", minKubernetes: "1.30", maxKubernetes: "1.32" }
    - { from: "1.6", minKubernetes: "1.31", maxKubernetes: "1.33" }
    - { from: "1.7", minKubernetes: "1.32", maxKubernetes: "1.34" }
    - { from: "1.8", minKubernetes: "1.33", maxKubernetes: "1.35" }
    - { from: "1.9", minKubernetes: "1.33", maxKubernetes: "1.36" }
