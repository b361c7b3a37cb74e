apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: contour
spec:
  date: "2026-08-18"
  sources:
    - https://github.com/projectcontour/contour/blob/main/site/content/resources/compatibility-matrix.md
  name: Contour
  components: [contour]
  apiGroups: [projectcontour.io]
  area: ingress
  images: [projectcontour/contour]
  newestKubernetes: "1.36"
  releases:
    - { from: "1.9", minKubernetes: "1.16", maxKubernetes: "1.18" }
    - { from: "1.10", to: "1.12", minKubernetes: "1.17", maxKubernetes: "1.19" }
    - { from: "1.13", to: "1.14", minKubernetes: "1.18", maxKubernetes: "1.20" }
    - { from: "1.15", to: "1.18", minKubernetes: "1.19", maxKubernetes: "1.21" }
    - { from: "1.19", minKubernetes: "1.20", maxKubernetes: "1.22" }
    - { from: "1.20", to: "1.21", minKubernetes: "1.21", maxKubernetes: "1.23" }
    - { from: "1.22", minKubernetes: "1.22", maxKubernetes: "1.24" }
    - { from: "1.23", minKubernetes: "1.23", maxKubernetes: "1.25" }
    - { from: "1.24", minKubernetes: "1.24", maxKubernetes: "1.26" }
    - { from: "1.25", minKubernetes: "1.25", maxKubernetes: "1.27" }
    - { from: "1.26", to: "1.27", minKubernetes: "1.26", maxKubernetes: "1.28" }
    - { from: "1.28", to: "1.29", minKubernetes: "1.27", maxKubernetes: "1.29" }
    - { from: "1.30", minKubernetes: "1.28", maxKubernetes: "1.30" }
    - { from: "1.31", minKubernetes: "1.30", maxKubernetes: "1.32" }
    - { from: "1.32", minKubernetes: "1.31", maxKubernetes: "1.33" }
    - { from: "1.33", minKubernetes: "1.32", maxKubernetes: "1.34" }
