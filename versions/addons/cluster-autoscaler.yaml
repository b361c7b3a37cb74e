apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: cluster-autoscaler
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/kubernetes/autoscaler/blob/master/cluster-autoscaler/README.md#releases
    - https://github.com/kubernetes/autoscaler/issues/4285
    - https://github.com/kubernetes/autoscaler/pull/4990
  name: Cluster Autoscaler
  components: [cluster-autoscaler]
  area: nodes
  images: [cluster-autoscaler]
  tested: true
  sameMinorSince: "1.12"
  releases:
    - from: "1.21"
      minKubernetes: "1.21"
      maxKubernetes: "1.21"
      failsAfter: "1.24"
      failure: reading PodDisruptionBudgets needs the removed API policy/v1beta1
      partial: true
    - from: "1.22"
      minKubernetes: "1.22"
      maxKubernetes: "1.22"
      failsAfter: "1.24"
      failure: reading PodDisruptionBudgets needs the removed API policy/v1beta1
      partial: true
    - from: "1.23"
      minKubernetes: "1.23"
      maxKubernetes: "1.23"
      failsAfter: "1.24"
      failure: reading PodDisruptionBudgets needs the removed API policy/v1beta1
      partial: true
    - from: "1.24"
      minKubernetes: "1.24"
      maxKubernetes: "1.24"
      failure: reading PodDisruptionBudgets needs the removed API policy/v1beta1
      partial: true
