# Rows before 1.18 are from the installation page of earlier release branches.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: kyverno
spec:
  date: "2026-08-07"
  sources:
    - https://github.com/kyverno/website/blob/main/src/content/docs/docs/installation/releases.md
  name: Kyverno
  components: [kyverno]
  apiGroups: [kyverno.io]
  area: admission
  images: [kyverno/kyverno]
  otherImages: [kyverno/background-controller, kyverno/cleanup-controller, kyverno/reports-controller]
  newestKubernetes: "1.36"
  releases:
    - { from: "1.8", minKubernetes: "1.23", maxKubernetes: "1.25" }
    - { from: "1.9", to: "1.10", minKubernetes: "1.24", maxKubernetes: "1.26" }
    - { from: "1.11", minKubernetes: "1.25", maxKubernetes: "1.28" }
    - { from: "1.12", minKubernetes: "1.26", maxKubernetes: "1.29" }
    - { from: "1.13", minKubernetes: "1.28", maxKubernetes: "1.31" }
    - { from: "1.14", minKubernetes: "1.29", maxKubernetes: "1.32" }
    - { from: "1.15", minKubernetes: "1.30", maxKubernetes: "1.33" }
    - { from: "1.16", minKubernetes: "1.31", maxKubernetes: "1.34" }
    - { from: "1.17", minKubernetes: "1.32", maxKubernetes: "1.35" }
    - { from: "1.18", minKubernetes: "1.33", maxKubernetes: "1.35" }
