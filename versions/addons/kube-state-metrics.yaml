# The project names the version of its client library, and calls any other Kubernetes version best effort.
# Older rows are from the history of the README.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: kube-state-metrics
spec:
  date: "2026-08-20"
  sources:
    - https://github.com/kubernetes/kube-state-metrics/blob/main/README.md#compatibility-matrix
    - https://github.com/kubernetes/kube-state-metrics/blob/v2.6.0/internal/store/builder.go
  name: kube-state-metrics
  components: [kube-state-metrics]
  images: [kube-state-metrics]
  newestKubernetes: "1.36"
  releases:
    - { from: "2.3", to: "2.4", checkedFrom: "1.23", checkedUpTo: "1.23" }
    - from: "2.5"
      to: "2.6"
      checkedFrom: "1.24"
      checkedUpTo: "1.24"
      maxKubernetes: "1.25"
      failure: the metrics of HorizontalPodAutoscalers need the removed API autoscaling/v2beta2
      partial: true
    - { from: "2.7", checkedFrom: "1.25", checkedUpTo: "1.25" }
    - { from: "2.8", to: "2.9", checkedFrom: "1.26", checkedUpTo: "1.26" }
    - { from: "2.10", checkedFrom: "1.27", checkedUpTo: "1.27" }
    - { from: "2.11", checkedFrom: "1.28", checkedUpTo: "1.28" }
    - { from: "2.12", checkedFrom: "1.29", checkedUpTo: "1.29" }
    - { from: "2.13", checkedFrom: "1.30", checkedUpTo: "1.30" }
    - { from: "2.14", checkedFrom: "1.31", checkedUpTo: "1.31" }
    - { from: "2.15", to: "2.16", checkedFrom: "1.32", checkedUpTo: "1.32" }
    - { from: "2.17", checkedFrom: "1.33", checkedUpTo: "1.33" }
    - { from: "2.18", checkedFrom: "1.34", checkedUpTo: "1.34" }
    - { from: "2.19", checkedFrom: "1.35", checkedUpTo: "1.35" }
    - { from: "2.20", checkedFrom: "1.36", checkedUpTo: "1.36" }
