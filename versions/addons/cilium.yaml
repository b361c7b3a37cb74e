# The rows of 1.11 to 1.15 are those of the main branch when the release branched off.
# The row of 1.17 is from a revision of that page between those of 1.16 and 1.18, not from a tag.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: cilium
spec:
  date: "2026-11-01"
  sources:
    - https://docs.cilium.io/en/stable/network/kubernetes/compatibility/
    - https://github.com/cilium/cilium/commits/main/Documentation/network/kubernetes/compatibility.rst
    - https://github.com/cilium/cilium/pull/18008
    - https://github.com/cilium/cilium/blob/026740195c43504fcf9e1fd6b8c92754d45c0f5d/Documentation/network/kubernetes/compatibility.rst
  name: Cilium
  components: [cilium]
  apiGroups: [cilium.io]
  area: network
  images: [cilium/cilium]
  otherImages: [cilium/operator, cilium/operator-generic, cilium/operator-aws, cilium/operator-azure]
  sameChartVersion: true
  tested: true
  newestKubernetes: "1.37"
  releases:
    - { from: "1.9", minKubernetes: "1.12", maxKubernetes: "1.19" }
    - { from: "1.10", minKubernetes: "1.16", maxKubernetes: "1.21" }
    - { from: "1.11", minKubernetes: "1.16", maxKubernetes: "1.23" }
    - { from: "1.12", minKubernetes: "1.16", maxKubernetes: "1.24" }
    - { from: "1.13", minKubernetes: "1.16", maxKubernetes: "1.26" }
    - { from: "1.14", minKubernetes: "1.19", maxKubernetes: "1.27" }
    - { from: "1.15", minKubernetes: "1.26", maxKubernetes: "1.29" }
    - { from: "1.16", minKubernetes: "1.27", maxKubernetes: "1.30" }
    - { from: "1.17", minKubernetes: "1.29", maxKubernetes: "1.32" }
    - { from: "1.18", minKubernetes: "1.30", maxKubernetes: "1.33" }
    - { from: "1.19", minKubernetes: "1.32", maxKubernetes: "1.35" }
    - { from: "1.20", minKubernetes: "1.33", maxKubernetes: "1.36" }
