# Older rows are from the history of that page. There are no releases 0.128 and 0.130.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: opentelemetry-operator
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/open-telemetry/opentelemetry-operator/blob/main/docs/getting-started/compatibility.md
  name: OpenTelemetry Operator
  components: [opentelemetry-operator]
  apiGroups: [opentelemetry.io]
  images: [opentelemetry-operator]
  newestKubernetes: "1.36"
  releases:
    - { from: "0.88", to: "0.90", minKubernetes: "1.23", maxKubernetes: "1.28" }
    - { from: "0.91", to: "0.100", minKubernetes: "1.23", maxKubernetes: "1.29" }
    - { from: "0.101", to: "0.107", minKubernetes: "1.23", maxKubernetes: "1.30" }
    - { from: "0.108", to: "0.116", minKubernetes: "1.23", maxKubernetes: "1.31" }
    - { from: "0.117", to: "0.127", minKubernetes: "1.23", maxKubernetes: "1.32" }
    - { from: "0.129", minKubernetes: "1.23", maxKubernetes: "1.33" }
    - { from: "0.131", to: "0.140", minKubernetes: "1.25", maxKubernetes: "1.33" }
    - { from: "0.141", minKubernetes: "1.25", maxKubernetes: "1.34" }
    - { from: "0.142", to: "0.156", minKubernetes: "1.25", maxKubernetes: "1.35" }
    - { from: "0.157", to: "0.158", minKubernetes: "1.25", maxKubernetes: "1.36" }
