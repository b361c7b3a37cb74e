# From the newest tag at which that page lists each release.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: argo-cd
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/argoproj/argo-cd/blob/v3.5.1/docs/operator-manual/tested-kubernetes-versions.md
  name: Argo CD
  components: [argo-cd, argocd]
  apiGroups: [applications.argoproj.io, applicationsets.argoproj.io, appprojects.argoproj.io]
  images: [argoproj/argocd]
  tested: true
  newestKubernetes: "1.36"
  releases:
    - { from: "2.6", minKubernetes: "1.22", maxKubernetes: "1.24" }
    - { from: "2.7", minKubernetes: "1.23", maxKubernetes: "1.26" }
    - { from: "2.8", minKubernetes: "1.24", maxKubernetes: "1.27" }
    - { from: "2.9", to: "2.10", minKubernetes: "1.25", maxKubernetes: "1.28" }
    - { from: "2.11", minKubernetes: "1.25", maxKubernetes: "1.29" }
    - { from: "2.12", minKubernetes: "1.26", maxKubernetes: "1.29" }
    - { from: "2.13", minKubernetes: "1.27", maxKubernetes: "1.30" }
    - { from: "2.14", minKubernetes: "1.28", maxKubernetes: "1.31" }
    - { from: "3.0", minKubernetes: "1.29", maxKubernetes: "1.32" }
    - { from: "3.1", to: "3.2", minKubernetes: "1.31", maxKubernetes: "1.34" }
    - { from: "3.3", to: "3.4", minKubernetes: "1.32", maxKubernetes: "1.35" }
    - { from: "3.5", minKubernetes: "1.33", maxKubernetes: "1.36" }
