# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: secrets-store-csi-driver
spec:
  date: "2026-04-30"
  sources:
    - https://github.com/kubernetes-sigs/secrets-store-csi-driver/blob/main/charts/secrets-store-csi-driver/Chart.yaml
  name: Secrets Store CSI Driver
  components: [secrets-store-csi-driver]
  apiGroups: [secrets-store.csi.x-k8s.io]
  area: storage
  images: [csi-secrets-store/driver]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "1.0", to: "1.1", minKubernetes: "1.16", checkedUpTo: "1.23" }
    - { from: "1.2", minKubernetes: "1.16", checkedUpTo: "1.25" }
    - { from: "1.3", minKubernetes: "1.16", checkedUpTo: "1.27" }
    - { from: "1.4", minKubernetes: "1.16", checkedUpTo: "1.32" }
    - { from: "1.5", minKubernetes: "1.16", checkedUpTo: "1.35" }
    - { from: "1.6", minKubernetes: "1.30" }
