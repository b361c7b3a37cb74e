# The chart states only a minimum. checkedUpTo is the Kubernetes minor that was current at the last chart that installs the release.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: vault
spec:
  date: "2026-08-13"
  sources:
    - https://github.com/hashicorp/vault-helm/blob/main/Chart.yaml
    - https://github.com/hashicorp/vault/issues/11953
  name: Vault
  components: [vault]
  images: [hashicorp/vault, hashicorp/vault-enterprise]
  otherImages: [hashicorp/vault-k8s, hashicorp/vault-csi-provider]
  newestKubernetes: "1.36"
  releases:
    - from: "1.8"
      checkedFrom: "1.20"
      maxKubernetes: "1.20"
      failure: Kubernetes authentication rejects the new token issuer by default
      partial: true
    - { from: "1.14", minKubernetes: "1.20", checkedUpTo: "1.27" }
    - { from: "1.15", minKubernetes: "1.20", checkedUpTo: "1.28" }
    - { from: "1.16", minKubernetes: "1.20", checkedUpTo: "1.29" }
    - { from: "1.17", minKubernetes: "1.20", checkedUpTo: "1.30" }
    - { from: "1.18", minKubernetes: "1.20", checkedUpTo: "1.31" }
    - { from: "1.19", minKubernetes: "1.20", checkedUpTo: "1.32" }
    - { from: "1.20", minKubernetes: "1.20", checkedUpTo: "1.34" }
    - { from: "1.21", minKubernetes: "1.20", checkedUpTo: "1.35" }
    - { from: "2.0", minKubernetes: "1.20" }
