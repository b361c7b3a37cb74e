# Revision asm-1-N has the images of Istio 1.N. The ranges include the versions with long-term support.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: istio-aks
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/MicrosoftDocs/azure-aks-docs/blob/main/articles/aks/istio-support-policy.md
  name: Istio add-on for AKS
  provider: AKS
  area: network
  images: [mcr.microsoft.com/oss/istio/pilot, mcr.microsoft.com/oss/v2/istio/pilot]
  otherImages: [istio/install-cni]
  newestKubernetes: "1.36"
  releases:
    - { from: "1.17", minKubernetes: "1.23", maxKubernetes: "1.28" }
    - { from: "1.18", minKubernetes: "1.24", maxKubernetes: "1.28" }
    - { from: "1.19", minKubernetes: "1.25", maxKubernetes: "1.28" }
    - { from: "1.20", minKubernetes: "1.25", maxKubernetes: "1.29" }
    - { from: "1.21", minKubernetes: "1.26", maxKubernetes: "1.30" }
    - { from: "1.22", minKubernetes: "1.27", maxKubernetes: "1.30" }
    - { from: "1.23", minKubernetes: "1.27", maxKubernetes: "1.32" }
    - { from: "1.24", minKubernetes: "1.28", maxKubernetes: "1.33" }
    - { from: "1.25", minKubernetes: "1.28", maxKubernetes: "1.33" }
    - { from: "1.26", minKubernetes: "1.28", maxKubernetes: "1.34" }
    - { from: "1.27", minKubernetes: "1.29", maxKubernetes: "1.35" }
    - { from: "1.28", minKubernetes: "1.30", maxKubernetes: "1.35" }
    - { from: "1.29", minKubernetes: "1.31", maxKubernetes: "1.36" }
    - { from: "1.30", minKubernetes: "1.32", maxKubernetes: "1.36" }
