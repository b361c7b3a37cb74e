apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: vertical-pod-autoscaler
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/kubernetes/autoscaler/blob/master/vertical-pod-autoscaler/docs/installation.md#compatibility
    - https://github.com/kubernetes/autoscaler/pull/5203
    - https://github.com/FairwindsOps/charts/issues/1015
  name: Vertical Pod Autoscaler
  components: [vertical-pod-autoscaler, vpa]
  images: [vpa-recommender, vpa-updater, vpa-admission-controller]
  newestKubernetes: "1.36"
  releases:
    - { from: "0.9", minKubernetes: "1.16", checkedUpTo: "1.24" }
    - { from: "0.10", minKubernetes: "1.22", checkedUpTo: "1.24" }
    - { from: "0.11", minKubernetes: "1.22", maxKubernetes: "1.24", failure: the recommender needs the removed API batch/v1beta1 }
    - { from: "0.12", to: "1.1", minKubernetes: "1.25" }
    - { from: "1.2", minKubernetes: "1.27" }
    - { from: "1.3", to: "1.7", minKubernetes: "1.28" }
