apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: descheduler
spec:
  date: "2026-06-30"
  sources:
    - https://github.com/kubernetes-sigs/descheduler/blob/master/README.md#compatibility-matrix
  name: Descheduler
  components: [descheduler]
  area: maintenance
  images: [descheduler/descheduler]
  sameChartVersion: true
  tested: true
  newestKubernetes: "1.36"
  releases:
    - { from: "0.18", minKubernetes: "1.16", maxKubernetes: "1.18" }
    - { from: "0.19", minKubernetes: "1.17", maxKubernetes: "1.19" }
    - { from: "0.20", minKubernetes: "1.18", maxKubernetes: "1.20" }
    - { from: "0.21", minKubernetes: "1.19", maxKubernetes: "1.21" }
    - { from: "0.22", minKubernetes: "1.20", maxKubernetes: "1.22" }
    - { from: "0.23", minKubernetes: "1.21", maxKubernetes: "1.23" }
    - { from: "0.24", minKubernetes: "1.22", maxKubernetes: "1.24" }
    - { from: "0.25", minKubernetes: "1.23", maxKubernetes: "1.25" }
    - { from: "0.26", minKubernetes: "1.24", maxKubernetes: "1.26" }
    - { from: "0.27", minKubernetes: "1.25", maxKubernetes: "1.27" }
    - { from: "0.28", minKubernetes: "1.26", maxKubernetes: "1.28" }
    - { from: "0.29", minKubernetes: "1.27", maxKubernetes: "1.29" }
    - { from: "0.30", minKubernetes: "1.28", maxKubernetes: "1.30" }
    - { from: "0.31", minKubernetes: "1.29", maxKubernetes: "1.31" }
    - { from: "0.32", minKubernetes: "1.30", maxKubernetes: "1.32" }
    - { from: "0.33", minKubernetes: "1.31", maxKubernetes: "1.33" }
    - { from: "0.34", minKubernetes: "1.32", maxKubernetes: "1.34" }
    - { from: "0.35", minKubernetes: "1.33", maxKubernetes: "1.35" }
    - { from: "0.36", minKubernetes: "1.34", maxKubernetes: "1.36" }
