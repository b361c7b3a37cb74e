# The provider for AWS. The one for Azure has other version numbers.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: karpenter
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/aws/karpenter-provider-aws/blob/main/hack/docs/compatibilitymatrix_gen/compatibility.yaml
    - https://github.com/aws/karpenter-provider-aws/blob/main/website/content/en/docs/upgrading/upgrade-guide.md
  name: Karpenter
  components: [karpenter]
  apiGroups: [karpenter.sh, karpenter.k8s.aws]
  area: nodes
  images: [karpenter/controller]
  excludedImages: [aks/karpenter/controller]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "0.21", to: "0.24", minKubernetes: "1.21", maxKubernetes: "1.24" }
    - { from: "0.25", to: "0.27", minKubernetes: "1.21", maxKubernetes: "1.25" }
    - { from: "0.28", minKubernetes: "1.23", maxKubernetes: "1.25", failure: the controller launches surplus nodes }
    - { from: "0.28.1", to: "0.30", minKubernetes: "1.23", maxKubernetes: "1.27" }
    - { from: "0.31", to: "0.33", minKubernetes: "1.23", maxKubernetes: "1.28" }
    - { from: "0.34", to: "0.36", minKubernetes: "1.23", maxKubernetes: "1.29" }
    - { from: "0.37", minKubernetes: "1.23", maxKubernetes: "1.30" }
    - { from: "1.0", minKubernetes: "1.25", maxKubernetes: "1.30" }
    - { from: "1.0.5", to: "1.1", minKubernetes: "1.25", maxKubernetes: "1.31" }
    - { from: "1.2", to: "1.4", minKubernetes: "1.25", maxKubernetes: "1.32" }
    - { from: "1.5", minKubernetes: "1.26", maxKubernetes: "1.33" }
    - { from: "1.6", to: "1.8", minKubernetes: "1.26", maxKubernetes: "1.34" }
    - { from: "1.9", to: "1.12", minKubernetes: "1.26", maxKubernetes: "1.35" }
    - { from: "1.13", to: "1.14", minKubernetes: "1.26", maxKubernetes: "1.36" }
