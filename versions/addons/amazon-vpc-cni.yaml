# The project names the oldest release that it recommends for each Kubernetes version up to 1.33, and recommends
# the latest for all. Older rows are from the history of the README.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: amazon-vpc-cni
spec:
  date: "2026-08-20"
  sources:
    - https://github.com/aws/amazon-vpc-cni-k8s/blob/master/README.md#recommended-version
  name: Amazon VPC CNI
  components: [aws-vpc-cni, vpc-cni]
  apiGroups: [crd.k8s.amazonaws.com]
  area: network
  images: [amazon-k8s-cni]
  sameChartVersion: true
  expected: true
  provider: EKS
  newestKubernetes: "1.36"
  releases:
    - { from: "1.8", to: "1.9", maxKubernetes: "1.23" }
    - { from: "1.9.3", to: "1.11", maxKubernetes: "1.24" }
    - { from: "1.11.4", maxKubernetes: "1.25" }
    - { from: "1.12", maxKubernetes: "1.26" }
    - { from: "1.12.5", to: "1.13", maxKubernetes: "1.27" }
    - { from: "1.13.4", to: "1.14", maxKubernetes: "1.28" }
    - { from: "1.14.1", to: "1.15", maxKubernetes: "1.29" }
    - { from: "1.16", maxKubernetes: "1.30" }
    - { from: "1.16.4", to: "1.17", maxKubernetes: "1.31" }
    - { from: "1.17.1", to: "1.22", checkedUpTo: "1.33" }
    - { from: "1.23" }
