# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: sealed-secrets
spec:
  date: "2026-04-22"
  sources:
    - https://github.com/bitnami-labs/sealed-secrets/blob/main/README.md#compatibility-with-kubernetes-versions
    - https://github.com/bitnami-labs/sealed-secrets/blob/main/helm/sealed-secrets/Chart.yaml
  name: Sealed Secrets
  components: [sealed-secrets]
  apiGroups: [bitnami.com]
  images: [sealed-secrets-controller]
  newestKubernetes: "1.36"
  releases:
    - { from: "0.17", minKubernetes: "1.16", checkedUpTo: "1.23" }
    - { from: "0.18", minKubernetes: "1.16", checkedUpTo: "1.25" }
    - { from: "0.19", minKubernetes: "1.16", checkedUpTo: "1.26" }
    - { from: "0.20", to: "0.22", minKubernetes: "1.16", checkedUpTo: "1.27" }
    - { from: "0.23", minKubernetes: "1.16", checkedUpTo: "1.28" }
    - { from: "0.24", to: "0.25", minKubernetes: "1.16", checkedUpTo: "1.29" }
    - { from: "0.26", minKubernetes: "1.16", checkedUpTo: "1.30" }
    - { from: "0.27", minKubernetes: "1.16", checkedUpTo: "1.31" }
    - { from: "0.28", to: "0.29", minKubernetes: "1.16", checkedUpTo: "1.32" }
    - { from: "0.30", to: "0.31", minKubernetes: "1.16", checkedUpTo: "1.33" }
    - { from: "0.32", to: "0.33", minKubernetes: "1.16", checkedUpTo: "1.34" }
    - { from: "0.34", to: "0.36", minKubernetes: "1.16", checkedUpTo: "1.35" }
