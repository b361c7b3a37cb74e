# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: flannel
spec:
  date: "2026-08-14"
  sources:
    - https://github.com/flannel-io/flannel/blob/master/README.md
    - https://github.com/rancher/rke2/blob/master/scripts/build-images
  name: Flannel
  components: [flannel]
  area: network
  images: [flannel-io/flannel, flannel/flannel, coreos/flannel, flannelcni/flannel, rancher/hardened-flannel]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "0.14", to: "0.15", minKubernetes: "1.17", checkedUpTo: "1.22" }
    - { from: "0.16", to: "0.17", minKubernetes: "1.17", checkedUpTo: "1.23" }
    - { from: "0.18", minKubernetes: "1.17", checkedUpTo: "1.24" }
    - { from: "0.19", to: "0.20", minKubernetes: "1.17", checkedUpTo: "1.25" }
    - { from: "0.21", minKubernetes: "1.17", checkedUpTo: "1.27" }
    - { from: "0.22", to: "0.23", minKubernetes: "1.17", checkedUpTo: "1.28" }
    - { from: "0.24", minKubernetes: "1.17", checkedUpTo: "1.29" }
    - { from: "0.25", minKubernetes: "1.17", checkedUpTo: "1.31" }
    - { from: "0.26", minKubernetes: "1.17", checkedUpTo: "1.32" }
    - { from: "0.27", minKubernetes: "1.17", checkedUpTo: "1.34" }
    - { from: "0.28", minKubernetes: "1.17" }
