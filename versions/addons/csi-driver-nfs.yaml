# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: csi-driver-nfs
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/kubernetes-csi/csi-driver-nfs/blob/master/README.md
  name: NFS CSI driver
  components: [csi-driver-nfs]
  area: storage
  images: [sig-storage/nfsplugin]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "3.0", minKubernetes: "1.19", checkedUpTo: "1.22" }
    - { from: "3.1", minKubernetes: "1.19", checkedUpTo: "1.23" }
    - { from: "4.0", to: "4.1", minKubernetes: "1.20", checkedUpTo: "1.24" }
    - { from: "4.2", minKubernetes: "1.21", checkedUpTo: "1.26" }
    - { from: "4.3", to: "4.4", minKubernetes: "1.21", checkedUpTo: "1.27" }
    - { from: "4.5", minKubernetes: "1.21", checkedUpTo: "1.28" }
    - { from: "4.6", minKubernetes: "1.21", checkedUpTo: "1.29" }
    - { from: "4.7", to: "4.8", minKubernetes: "1.21", checkedUpTo: "1.30" }
    - { from: "4.9", minKubernetes: "1.21", checkedUpTo: "1.31" }
    - { from: "4.10", to: "4.11", minKubernetes: "1.21", checkedUpTo: "1.32" }
    - { from: "4.12", minKubernetes: "1.21", checkedUpTo: "1.34" }
    - { from: "4.13", minKubernetes: "1.21" }
