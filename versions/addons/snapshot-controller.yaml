# For releases that the project no longer supports, checkedUpTo is the Kubernetes minor that was current at the last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: snapshot-controller
spec:
  date: "2026-05-22"
  sources:
    - https://github.com/kubernetes-csi/docs/blob/master/book/src/snapshot-controller.md
    - https://github.com/kubernetes-csi/external-snapshotter/blob/v7.0.2/README.md
    - https://github.com/rancher/rke2/blob/master/scripts/build-images
  name: CSI snapshot controller
  components: [snapshot-controller]
  area: storage
  images: [sig-storage/snapshot-controller, rancher/hardened-snapshot-controller]
  newestKubernetes: "1.36"
  releases:
    - { from: "2.1", to: "3.0", minKubernetes: "1.17", checkedUpTo: "1.20" }
    - { from: "4.0", to: "4.1", minKubernetes: "1.20", checkedUpTo: "1.21" }
    - { from: "4.2", minKubernetes: "1.20", checkedUpTo: "1.22" }
    - { from: "5.0", minKubernetes: "1.20", checkedUpTo: "1.23" }
    - { from: "6.0", minKubernetes: "1.20", checkedUpTo: "1.24" }
    - { from: "6.1", minKubernetes: "1.20", checkedUpTo: "1.25" }
    - { from: "6.2", minKubernetes: "1.20", checkedUpTo: "1.28" }
    - { from: "6.3", to: "7.0", minKubernetes: "1.20", checkedUpTo: "1.29" }
    - { from: "8.0", to: "8.2", minKubernetes: "1.25" }
