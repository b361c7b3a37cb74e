apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: external-secrets
spec:
  date: "2026-08-08"
  sources:
    - https://github.com/external-secrets/external-secrets/blob/main/docs/introduction/stability-support.md
  name: External Secrets Operator
  components: [external-secrets]
  apiGroups: [external-secrets.io]
  images: [external-secrets/external-secrets]
  sameChartVersion: true
  tested: true
  newestKubernetes: "1.36"
  releases:
    - { from: "0.3", to: "0.4", minKubernetes: "1.16", maxKubernetes: "1.24" }
    - { from: "0.5", to: "0.6", minKubernetes: "1.19", maxKubernetes: "1.24" }
    - { from: "0.7", minKubernetes: "1.19", maxKubernetes: "1.26" }
    - { from: "0.8", minKubernetes: "1.19", maxKubernetes: "1.28" }
    - { from: "0.9", minKubernetes: "1.19", maxKubernetes: "1.30" }
    - { from: "0.10", to: "0.13", minKubernetes: "1.19", maxKubernetes: "1.31" }
    - { from: "0.14", to: "0.16", minKubernetes: "1.32", maxKubernetes: "1.32" }
    - { from: "0.17", to: "0.19", minKubernetes: "1.33", maxKubernetes: "1.33" }
    - { from: "0.20", to: "1.3", minKubernetes: "1.34", maxKubernetes: "1.34" }
    - { from: "2.0", to: "2.6", minKubernetes: "1.34", maxKubernetes: "1.35" }
    - { from: "2.7", minKubernetes: "1.35", maxKubernetes: "1.35" }
    - { from: "2.8", minKubernetes: "1.35", maxKubernetes: "1.36" }
    - { from: "2.9", minKubernetes: "1.36", maxKubernetes: "1.36" }
