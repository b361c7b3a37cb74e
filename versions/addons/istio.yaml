# 1.13 to 1.22 are from Istio's own file. The other rows are from endoflife.date (MIT), which agrees with it on those.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: istio
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/istio/istio.io/blob/master/data/compatibility/supportStatus.yml
    - https://github.com/endoflife-date/endoflife.date/blob/master/products/istio.md
    - https://github.com/istio/istio/issues/34665
  name: Istio
  components: [istio, istiod]
  apiGroups: [istio.io]
  area: network
  images: [istio/pilot, istio-release/pilot, registry.istio.io/release/pilot, istio/release/pilot]
  excludedImages: [mcr.microsoft.com/oss/istio/pilot, mcr.microsoft.com/oss/v2/istio/pilot]
  otherImages: [istio/install-cni]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "1.7", minKubernetes: "1.16", maxKubernetes: "1.18", failsAfter: "1.21", failure: istiod needs removed v1beta1 APIs to start }
    - { from: "1.8", minKubernetes: "1.16", maxKubernetes: "1.19", failsAfter: "1.21", failure: istiod needs removed v1beta1 APIs to start }
    - { from: "1.9", minKubernetes: "1.17", maxKubernetes: "1.20", failsAfter: "1.21", failure: istiod needs removed v1beta1 APIs to start }
    - { from: "1.10", minKubernetes: "1.18", maxKubernetes: "1.21" }
    - { from: "1.11", minKubernetes: "1.18", maxKubernetes: "1.22" }
    - { from: "1.12", minKubernetes: "1.19", maxKubernetes: "1.22" }
    - { from: "1.13", minKubernetes: "1.20", maxKubernetes: "1.23" }
    - { from: "1.14", minKubernetes: "1.21", maxKubernetes: "1.24" }
    - { from: "1.15", to: "1.16", minKubernetes: "1.22", maxKubernetes: "1.25" }
    - { from: "1.17", minKubernetes: "1.23", maxKubernetes: "1.26" }
    - { from: "1.18", minKubernetes: "1.24", maxKubernetes: "1.27" }
    - { from: "1.19", minKubernetes: "1.25", maxKubernetes: "1.28" }
    - { from: "1.20", minKubernetes: "1.25", maxKubernetes: "1.29" }
    - { from: "1.21", minKubernetes: "1.26", maxKubernetes: "1.29" }
    - { from: "1.22", to: "1.23", minKubernetes: "1.27", maxKubernetes: "1.30" }
    - { from: "1.24", minKubernetes: "1.28", maxKubernetes: "1.31" }
    - { from: "1.25", minKubernetes: "1.29", maxKubernetes: "1.32" }
    - { from: "1.26", to: "1.27", minKubernetes: "1.29", maxKubernetes: "1.33" }
    - { from: "1.28", minKubernetes: "1.30", maxKubernetes: "1.34" }
    - { from: "1.29", minKubernetes: "1.31", maxKubernetes: "1.35" }
    - { from: "1.30", minKubernetes: "1.32", maxKubernetes: "1.36" }
