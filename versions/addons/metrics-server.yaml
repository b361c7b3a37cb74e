# GKE builds and upgrades its own.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: metrics-server
spec:
  date: "2026-08-04"
  sources:
    - https://github.com/kubernetes-sigs/metrics-server/blob/master/README.md#compatibility-matrix
    - https://github.com/rancher/rke2/blob/master/scripts/build-images
    - https://github.com/kubernetes-sigs/metrics-server/issues/982
  name: Metrics Server
  components: [metrics-server]
  images: [metrics-server, rancher/hardened-k8s-metrics-server]
  excludedImages: [gke.gcr.io/metrics-server, gke-release/metrics-server]
  newestKubernetes: "1.36"
  releases:
    - { from: "0.3", minKubernetes: "1.8", maxKubernetes: "1.21", failure: the metrics API answers with errors }
    - { from: "0.4", to: "0.5", minKubernetes: "1.8" }
    - { from: "0.6", minKubernetes: "1.25" }
    - { from: "0.7", minKubernetes: "1.27" }
    - { from: "0.8", minKubernetes: "1.31" }
    - { from: "0.9", minKubernetes: "1.34" }
