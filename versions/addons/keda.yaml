apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: keda
spec:
  date: "2026-08-20"
  sources:
    - https://github.com/kedacore/keda-docs/blob/main/content/docs/2.20/operate/cluster.md
    - https://github.com/kedacore/keda/blob/main/CHANGELOG.md#v290
  name: KEDA
  components: [keda]
  apiGroups: [keda.sh]
  images: [kedacore/keda]
  otherImages: [keda-admission-webhooks, keda-metrics-apiserver]
  tested: true
  newestKubernetes: "1.36"
  releases:
    - { from: "2.7", to: "2.8", minKubernetes: "1.17", maxKubernetes: "1.25", failure: the operator needs the removed API autoscaling/v2beta2 }
    - { from: "2.9", minKubernetes: "1.23", maxKubernetes: "1.25" }
    - { from: "2.10", minKubernetes: "1.24", maxKubernetes: "1.26" }
    - { from: "2.11", minKubernetes: "1.25", maxKubernetes: "1.27" }
    - { from: "2.12", minKubernetes: "1.26", maxKubernetes: "1.28" }
    - { from: "2.13", to: "2.14", minKubernetes: "1.27", maxKubernetes: "1.29" }
    - { from: "2.15", minKubernetes: "1.28", maxKubernetes: "1.30" }
    - { from: "2.16", minKubernetes: "1.29", maxKubernetes: "1.31" }
    - { from: "2.17", minKubernetes: "1.30", maxKubernetes: "1.32" }
    - { from: "2.18", minKubernetes: "1.31", maxKubernetes: "1.33" }
    - { from: "2.19", minKubernetes: "1.32", maxKubernetes: "1.34" }
    - { from: "2.20", minKubernetes: "1.33", maxKubernetes: "1.35" }
