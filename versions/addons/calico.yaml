apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: calico
spec:
  date: "2026-09-29"
  sources:
    - https://github.com/tigera/docs/tree/main/calico_versioned_docs
    - https://github.com/tigera/docs/tree/archive-os-3.24/calico_versioned_docs
    - https://github.com/tigera/docs/tree/archive-os-3.25/calico_versioned_docs
    - https://github.com/tigera/docs/tree/archive-oss-3.26/calico_versioned_docs
    - https://github.com/tigera/docs/tree/archive-os-3.27/calico_versioned_docs
    - https://github.com/tigera/docs/tree/archive-os-3.28/calico_versioned_docs
    - https://github.com/rancher/rke2/blob/master/scripts/build-images
    - https://github.com/projectcalico/calico/issues/6990
  name: Calico
  components: [calico, calico-node, tigera-operator]
  apiGroups: [projectcalico.org, operator.tigera.io]
  area: network
  images: [calico/node, rancher/hardened-calico]
  otherImages: [calico/calico, calico/kube-controllers, calico/typha, calico/apiserver, calico/csi, tigera/operator]
  sameChartVersion: true
  tested: true
  newestKubernetes: "1.37"
  releases:
    - { from: "3.21", to: "3.22", checkedFrom: "1.24", maxKubernetes: "1.24", failure: Typha needs the removed EndpointSlice API v1beta1 }
    - { from: "3.24", minKubernetes: "1.22", maxKubernetes: "1.25" }
    - { from: "3.25", minKubernetes: "1.23", maxKubernetes: "1.28" }
    - { from: "3.26", minKubernetes: "1.24", maxKubernetes: "1.28" }
    - { from: "3.27", minKubernetes: "1.27", maxKubernetes: "1.29" }
    - { from: "3.28", minKubernetes: "1.27", maxKubernetes: "1.30" }
    - { from: "3.29", minKubernetes: "1.29", maxKubernetes: "1.32" }
    - { from: "3.30", minKubernetes: "1.31", maxKubernetes: "1.35" }
    - { from: "3.31", minKubernetes: "1.32", maxKubernetes: "1.35" }
    - { from: "3.32", minKubernetes: "1.34", maxKubernetes: "1.36" }
    - { from: "3.33", minKubernetes: "1.35", maxKubernetes: "1.37" }
