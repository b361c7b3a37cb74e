# The project expects no upper limit. checkedUpTo is the newest version that it tested, or before 1.9 the one that was current.
# Older rows are from the history of the README.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: velero
spec:
  date: "2026-05-20"
  sources:
    - https://github.com/vmware-tanzu/velero/blob/main/README.md#velero-compatibility-matrix
    - https://github.com/velero-io/velero/issues/4080
    - https://github.com/vmware-tanzu/velero/blob/v1.8.1/changelogs/CHANGELOG-1.8.md
  name: Velero
  components: [velero]
  apiGroups: [velero.io]
  images: [velero/velero]
  newestKubernetes: "1.36"
  releases:
    - { from: "1.4", minKubernetes: "1.10", maxKubernetes: "1.21" }
    - { from: "1.5", to: "1.6", minKubernetes: "1.12", maxKubernetes: "1.21" }
    - from: "1.6.3"
      to: "1.7"
      minKubernetes: "1.12"
      maxKubernetes: "1.21"
      failure: the backup of some CRDs needs the removed API apiextensions.k8s.io/v1beta1
      partial: true
    - from: "1.8"
      minKubernetes: "1.18"
      maxKubernetes: "1.21"
      failure: the backup of some CRDs needs the removed API apiextensions.k8s.io/v1beta1
      partial: true
    - { from: "1.8.1", minKubernetes: "1.18", checkedUpTo: "1.23" }
    - { from: "1.9", minKubernetes: "1.18", checkedUpTo: "1.24" }
    - { from: "1.10", minKubernetes: "1.18", checkedUpTo: "1.25" }
    - { from: "1.11", minKubernetes: "1.18", checkedUpTo: "1.26" }
    - { from: "1.12", minKubernetes: "1.18", checkedUpTo: "1.27" }
    - { from: "1.13", minKubernetes: "1.18", checkedUpTo: "1.28" }
    - { from: "1.14", minKubernetes: "1.18", checkedUpTo: "1.29" }
    - { from: "1.15", minKubernetes: "1.18", checkedUpTo: "1.31" }
    - { from: "1.16", minKubernetes: "1.18", checkedUpTo: "1.33" }
    - { from: "1.17", minKubernetes: "1.18", checkedUpTo: "1.34" }
    - { from: "1.18", minKubernetes: "1.18", checkedUpTo: "1.35" }
