# 1.12 was a long-term release, and supports newer Kubernetes versions than 1.13 and 1.14.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: cert-manager
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/cert-manager/website/blob/master/content/docs/releases/README.md
    - https://github.com/cert-manager/cert-manager/issues/5167
    - https://github.com/cert-manager/cert-manager/issues/3726
    - https://github.com/cert-manager/cert-manager/issues/3390
  name: cert-manager
  components: [cert-manager]
  apiGroups: [cert-manager.io]
  images: [cert-manager-controller, jetstack/cert-manager-controller]
  otherImages: [cert-manager-webhook, cert-manager-cainjector]
  sameChartVersion: true
  newestKubernetes: "1.36"
  releases:
    - { from: "0.11", minKubernetes: "1.9", maxKubernetes: "1.21", failure: the controller needs the removed Ingress API v1beta1 }
    - from: "0.12"
      to: "1.1"
      minKubernetes: "1.11"
      maxKubernetes: "1.21"
      failure: the controller needs the removed Ingress API v1beta1
    - from: "1.2"
      to: "1.4"
      minKubernetes: "1.16"
      maxKubernetes: "1.21"
      failure: the controller needs the removed Ingress API v1beta1
    - { from: "1.5", minKubernetes: "1.16", maxKubernetes: "1.22" }
    - { from: "1.6", minKubernetes: "1.17", maxKubernetes: "1.22" }
    - { from: "1.7", minKubernetes: "1.18", maxKubernetes: "1.23" }
    - { from: "1.8", minKubernetes: "1.19", maxKubernetes: "1.24" }
    - { from: "1.9", minKubernetes: "1.20", maxKubernetes: "1.24" }
    - { from: "1.10", minKubernetes: "1.20", maxKubernetes: "1.26" }
    - { from: "1.11", minKubernetes: "1.21", maxKubernetes: "1.27" }
    - { from: "1.12", minKubernetes: "1.22", maxKubernetes: "1.32" }
    - { from: "1.13", minKubernetes: "1.21", maxKubernetes: "1.27" }
    - { from: "1.14", minKubernetes: "1.24", maxKubernetes: "1.31" }
    - { from: "1.15", to: "1.16", minKubernetes: "1.25", maxKubernetes: "1.32" }
    - { from: "1.17", to: "1.18", minKubernetes: "1.29", maxKubernetes: "1.33" }
    - { from: "1.19", minKubernetes: "1.31", maxKubernetes: "1.35" }
    - { from: "1.20", minKubernetes: "1.32", maxKubernetes: "1.35" }
    - { from: "1.21", minKubernetes: "1.33", maxKubernetes: "1.36" }
