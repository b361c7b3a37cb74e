# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current when it came out.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: strimzi
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/strimzi/strimzi-kafka-operator/blob/main/CHANGELOG.md
    - https://github.com/strimzi/strimzi-kafka-operator/issues/11386
    - https://github.com/strimzi/strimzi-kafka-operator/issues/12077
    - https://github.com/strimzi/strimzi-kafka-operator/pull/11395
  name: Strimzi
  components: [strimzi, strimzi-kafka-operator]
  apiGroups: [strimzi.io]
  images: [strimzi/operator]
  otherImages: [strimzi/drain-cleaner]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "0.32", minKubernetes: "1.19", checkedUpTo: "1.25" }
    - { from: "0.33", to: "0.34", minKubernetes: "1.19", checkedUpTo: "1.26" }
    - { from: "0.35", minKubernetes: "1.19", checkedUpTo: "1.27" }
    - { from: "0.36", minKubernetes: "1.21", checkedUpTo: "1.27" }
    - { from: "0.37", to: "0.38", minKubernetes: "1.21", checkedUpTo: "1.28" }
    - { from: "0.39", minKubernetes: "1.21", checkedUpTo: "1.29" }
    - { from: "0.40", minKubernetes: "1.23", checkedUpTo: "1.29" }
    - { from: "0.41", to: "0.42", minKubernetes: "1.23", checkedUpTo: "1.30" }
    - { from: "0.43", minKubernetes: "1.23", checkedUpTo: "1.31" }
    - { from: "0.44", minKubernetes: "1.25", checkedUpTo: "1.31" }
    - from: "0.45"
      minKubernetes: "1.25"
      maxKubernetes: "1.32"
      failure: the operator cannot parse the version of the API server and needs STRIMZI_KUBERNETES_VERSION to start
    - { from: "0.45.1", to: "0.47", minKubernetes: "1.25", checkedUpTo: "1.33" }
    - { from: "0.48", to: "0.49", minKubernetes: "1.27", checkedUpTo: "1.34" }
    - { from: "0.50", minKubernetes: "1.27", checkedUpTo: "1.35" }
    - { from: "0.51", minKubernetes: "1.30", checkedUpTo: "1.35" }
    - { from: "1.0", to: "1.2", minKubernetes: "1.30" }
