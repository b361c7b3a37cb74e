apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: cloudnative-pg
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/cloudnative-pg/cloudnative-pg/blob/main/docs/src/supported_releases.md
    - https://github.com/cloudnative-pg/charts/issues/56
    - https://github.com/cloudnative-pg/cloudnative-pg/blob/v1.17.5/controllers/cluster_controller.go
  name: CloudNativePG
  components: [cloudnative-pg]
  apiGroups: [postgresql.cnpg.io]
  images: [cloudnative-pg]
  newestKubernetes: "1.36"
  releases:
    - from: "1.15"
      minKubernetes: "1.21"
      maxKubernetes: "1.23"
      failsAfter: "1.24"
      failure: the operator needs the removed API policy/v1beta1
    - { from: "1.16", to: "1.17", minKubernetes: "1.22", maxKubernetes: "1.24", failure: the operator needs the removed API policy/v1beta1 }
    - { from: "1.18", minKubernetes: "1.23", maxKubernetes: "1.27" }
    - { from: "1.19", minKubernetes: "1.23", maxKubernetes: "1.26" }
    - { from: "1.20", minKubernetes: "1.24", maxKubernetes: "1.27" }
    - { from: "1.21", minKubernetes: "1.25", maxKubernetes: "1.28" }
    - { from: "1.22", minKubernetes: "1.26", maxKubernetes: "1.28" }
    - { from: "1.23", minKubernetes: "1.27", maxKubernetes: "1.29" }
    - { from: "1.24", minKubernetes: "1.28", maxKubernetes: "1.31" }
    - { from: "1.25", minKubernetes: "1.29", maxKubernetes: "1.32" }
    - { from: "1.26", minKubernetes: "1.30", maxKubernetes: "1.33" }
    - { from: "1.27", minKubernetes: "1.31", maxKubernetes: "1.33" }
    - { from: "1.28", minKubernetes: "1.32", maxKubernetes: "1.35" }
    - { from: "1.29", minKubernetes: "1.33", maxKubernetes: "1.35" }
    - { from: "1.30", minKubernetes: "1.34", maxKubernetes: "1.36" }
