# The project states a minimum, and calls what its client library does not cover best effort.
# checkedUpTo is the Kubernetes minor that was current at the last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: prometheus-operator
spec:
  date: "2026-08-08"
  sources:
    - https://github.com/prometheus-operator/prometheus-operator/blob/main/Documentation/getting-started/compatibility.md
    - https://github.com/prometheus-operator/prometheus-operator/issues/4992
    - https://github.com/prometheus-operator/prometheus-operator/blob/v0.38.3/pkg/prometheus/operator.go
  name: Prometheus Operator
  components: [prometheus-operator, kube-prometheus-stack]
  apiGroups: [monitoring.coreos.com]
  images: [prometheus-operator]
  newestKubernetes: "1.36"
  releases:
    - from: "0.37"
      to: "0.38"
      checkedFrom: "1.21"
      maxKubernetes: "1.21"
      failure: the operator needs the removed API apiextensions.k8s.io/v1beta1
    - { from: "0.50", to: "0.52", minKubernetes: "1.16", checkedUpTo: "1.22" }
    - { from: "0.53", to: "0.55", minKubernetes: "1.16", checkedUpTo: "1.23" }
    - { from: "0.56", to: "0.58", minKubernetes: "1.16", checkedUpTo: "1.24" }
    - { from: "0.59", to: "0.61", minKubernetes: "1.16", checkedUpTo: "1.25" }
    - { from: "0.62", to: "0.63", minKubernetes: "1.16", checkedUpTo: "1.26" }
    - { from: "0.64", to: "0.67", minKubernetes: "1.16", checkedUpTo: "1.27" }
    - { from: "0.68", to: "0.70", minKubernetes: "1.16", checkedUpTo: "1.28" }
    - { from: "0.71", to: "0.72", minKubernetes: "1.16", checkedUpTo: "1.29" }
    - { from: "0.73", to: "0.75", minKubernetes: "1.16", checkedUpTo: "1.30" }
    - { from: "0.76", to: "0.78", minKubernetes: "1.16", checkedUpTo: "1.31" }
    - { from: "0.79", to: "0.81", minKubernetes: "1.16", checkedUpTo: "1.32" }
    - { from: "0.82", to: "0.83", minKubernetes: "1.16", checkedUpTo: "1.33" }
    - { from: "0.84", to: "0.85", minKubernetes: "1.25", checkedUpTo: "1.33" }
    - { from: "0.86", to: "0.87", minKubernetes: "1.25", checkedUpTo: "1.34" }
    - { from: "0.88", to: "0.90", minKubernetes: "1.25", checkedUpTo: "1.35" }
    - { from: "0.91", to: "0.93", minKubernetes: "1.25" }
