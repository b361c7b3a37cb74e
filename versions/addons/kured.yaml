# The ranges follow from the client library of each release. There is no release 1.18.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: kured
spec:
  date: "2026-06-30"
  sources:
    - https://github.com/kubereboot/website/blob/main/content/en/docs/installation.md
  name: kured
  components: [kured]
  area: maintenance
  images: [kubereboot/kured, weaveworks/kured]
  expected: true
  newestKubernetes: "1.36"
  releases:
    - { from: "1.3", minKubernetes: "1.15", maxKubernetes: "1.17" }
    - { from: "1.4", minKubernetes: "1.16", maxKubernetes: "1.18" }
    - { from: "1.5", minKubernetes: "1.17", maxKubernetes: "1.19" }
    - { from: "1.6", minKubernetes: "1.18", maxKubernetes: "1.20" }
    - { from: "1.7", minKubernetes: "1.19", maxKubernetes: "1.21" }
    - { from: "1.8", minKubernetes: "1.20", maxKubernetes: "1.22" }
    - { from: "1.9", minKubernetes: "1.21", maxKubernetes: "1.23" }
    - { from: "1.10", minKubernetes: "1.22", maxKubernetes: "1.24" }
    - { from: "1.11", minKubernetes: "1.23", maxKubernetes: "1.25" }
    - { from: "1.12", minKubernetes: "1.24", maxKubernetes: "1.26" }
    - { from: "1.13", minKubernetes: "1.25", maxKubernetes: "1.27" }
    - { from: "1.14", minKubernetes: "1.26", maxKubernetes: "1.28" }
    - { from: "1.15", minKubernetes: "1.27", maxKubernetes: "1.29" }
    - { from: "1.16", minKubernetes: "1.28", maxKubernetes: "1.30" }
    - { from: "1.17", minKubernetes: "1.29", maxKubernetes: "1.31" }
    - { from: "1.19", minKubernetes: "1.31", maxKubernetes: "1.33" }
    - { from: "1.20", minKubernetes: "1.32", maxKubernetes: "1.34" }
    - { from: "1.21", minKubernetes: "1.33", maxKubernetes: "1.35" }
    - { from: "1.22", minKubernetes: "1.34", maxKubernetes: "1.36" }
    - { from: "1.23", minKubernetes: "1.35", maxKubernetes: "1.37" }
