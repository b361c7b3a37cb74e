# From that page at the last patch of each release. Up to 1.12 it states only a minimum.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: rook
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/rook/rook/blob/v1.20.6/Documentation/Getting-Started/Prerequisites/prerequisites.md
  name: Rook
  components: [rook, rook-ceph]
  apiGroups: [ceph.rook.io]
  area: storage
  images: [rook/ceph]
  otherImages: [cephcsi/cephcsi, cephcsi/ceph-csi-operator]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "1.10", minKubernetes: "1.19", checkedUpTo: "1.26" }
    - { from: "1.11", minKubernetes: "1.21", checkedUpTo: "1.28" }
    - { from: "1.12", minKubernetes: "1.22", checkedUpTo: "1.29" }
    - { from: "1.13", minKubernetes: "1.23", maxKubernetes: "1.29" }
    - { from: "1.14", minKubernetes: "1.25", maxKubernetes: "1.30" }
    - { from: "1.15", minKubernetes: "1.26", maxKubernetes: "1.31" }
    - { from: "1.16", minKubernetes: "1.27", maxKubernetes: "1.32" }
    - { from: "1.17", minKubernetes: "1.28", maxKubernetes: "1.33" }
    - { from: "1.18", minKubernetes: "1.29", maxKubernetes: "1.34" }
    - { from: "1.19", minKubernetes: "1.30", maxKubernetes: "1.35" }
    - { from: "1.20", minKubernetes: "1.31", maxKubernetes: "1.36" }
