# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: metallb
spec:
  date: "2026-07-19"
  sources:
    - https://github.com/metallb/metallb/blob/v0.16.1/charts/metallb/Chart.yaml
    - https://github.com/metallb/metallb/issues/3034
  name: MetalLB
  components: [metallb]
  apiGroups: [metallb.io]
  area: network
  images: [metallb/controller]
  otherImages: [metallb/speaker, metallb/frr-k8s]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "0.13.8", minKubernetes: "1.19", checkedUpTo: "1.28" }
    - { from: "0.14", minKubernetes: "1.19", checkedUpTo: "1.32" }
    - from: "0.15"
      minKubernetes: "1.19"
      checkedUpTo: "1.34"
      maxKubernetes: "1.35"
      failure: the API server rejects BGPPeers and FRRConfigurations
      partial: true
    - { from: "0.16", minKubernetes: "1.19" }
