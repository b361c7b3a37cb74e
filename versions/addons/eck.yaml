# From the README at the tag of each release.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: eck
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/elastic/cloud-on-k8s/blob/v3.5.0/README.md
    - https://github.com/elastic/cloud-on-k8s/issues/4565
  name: ECK
  components: [eck, eck-operator]
  apiGroups: [k8s.elastic.co]
  images: [eck-operator, eck-operator-fips, eck-operator-ubi, eck-operator-ubi8, eck-operator-ubi-fips, eck-operator-ubi8-fips]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - from: "1.9"
      minKubernetes: "1.18"
      maxKubernetes: "1.22"
      failsAfter: "1.24"
      failure: the operator needs the removed API policy/v1beta1
    - from: "2.0"
      to: "2.2"
      minKubernetes: "1.19"
      maxKubernetes: "1.23"
      failsAfter: "1.24"
      failure: the operator needs the removed API policy/v1beta1
    - { from: "2.3", to: "2.4", minKubernetes: "1.20", maxKubernetes: "1.24" }
    - { from: "2.5", to: "2.6", minKubernetes: "1.21", maxKubernetes: "1.25" }
    - { from: "2.7", minKubernetes: "1.22", maxKubernetes: "1.26" }
    - { from: "2.8", to: "2.9", minKubernetes: "1.24", maxKubernetes: "1.27" }
    - { from: "2.10", minKubernetes: "1.24", maxKubernetes: "1.28" }
    - { from: "2.11", to: "2.12", minKubernetes: "1.25", maxKubernetes: "1.29" }
    - { from: "2.13", to: "2.14", minKubernetes: "1.26", maxKubernetes: "1.30" }
    - { from: "2.15", to: "2.16", minKubernetes: "1.27", maxKubernetes: "1.31" }
    - { from: "2.16.1", minKubernetes: "1.27", maxKubernetes: "1.32" }
    - { from: "3.0", minKubernetes: "1.28", maxKubernetes: "1.32" }
    - { from: "3.1", minKubernetes: "1.29", maxKubernetes: "1.33" }
    - { from: "3.2", minKubernetes: "1.30", maxKubernetes: "1.34" }
    - { from: "3.3", to: "3.4", minKubernetes: "1.31", maxKubernetes: "1.35" }
    - { from: "3.4.1", minKubernetes: "1.31", maxKubernetes: "1.36" }
    - { from: "3.5", minKubernetes: "1.32", maxKubernetes: "1.36" }
