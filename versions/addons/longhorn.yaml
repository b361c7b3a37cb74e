# From the installation requirements of each release. Those of 1.11.3 are higher than those of 1.12.
# checkedUpTo is the Kubernetes minor that was current at the last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: longhorn
spec:
  date: "2026-08-19"
  sources:
    - https://github.com/longhorn/website/tree/master/content/docs
    - https://github.com/longhorn/longhorn/issues/5033
  name: Longhorn
  components: [longhorn]
  apiGroups: [longhorn.io]
  area: storage
  images: [longhorn-manager, longhornio/longhorn-manager]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "1.2", to: "1.3", minKubernetes: "1.18", maxKubernetes: "1.24", failure: the manager needs the removed API policy/v1beta1 }
    - { from: "1.4", minKubernetes: "1.21", checkedUpTo: "1.28" }
    - { from: "1.5", minKubernetes: "1.21", checkedUpTo: "1.30" }
    - { from: "1.6", to: "1.7", minKubernetes: "1.21", checkedUpTo: "1.32" }
    - { from: "1.8", minKubernetes: "1.25", checkedUpTo: "1.33" }
    - { from: "1.9", minKubernetes: "1.25", checkedUpTo: "1.34" }
    - { from: "1.10", minKubernetes: "1.25", checkedUpTo: "1.35" }
    - { from: "1.11", minKubernetes: "1.25" }
    - { from: "1.11.3", minKubernetes: "1.34" }
    - { from: "1.12", minKubernetes: "1.25" }
