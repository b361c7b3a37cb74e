apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: envoy-gateway
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/envoyproxy/gateway/blob/main/site/content/en/news/releases/matrix.md
  name: Envoy Gateway
  components: [envoy-gateway, gateway-helm]
  apiGroups: [gateway.envoyproxy.io]
  area: ingress
  images: [envoyproxy/gateway]
  newestKubernetes: "1.36"
  releases:
    - { from: "0.2", minKubernetes: "1.24", maxKubernetes: "1.24" }
    - { from: "0.3", minKubernetes: "1.24", maxKubernetes: "1.26" }
    - { from: "0.4", to: "0.5", minKubernetes: "1.25", maxKubernetes: "1.27" }
    - { from: "0.6", minKubernetes: "1.26", maxKubernetes: "1.28" }
    - { from: "1.0", minKubernetes: "1.26", maxKubernetes: "1.29" }
    - { from: "1.1", minKubernetes: "1.27", maxKubernetes: "1.30" }
    - { from: "1.2", minKubernetes: "1.28", maxKubernetes: "1.31" }
    - { from: "1.3", minKubernetes: "1.29", maxKubernetes: "1.32" }
    - { from: "1.4", to: "1.6", minKubernetes: "1.30", maxKubernetes: "1.33" }
    - { from: "1.7", to: "1.8", minKubernetes: "1.32", maxKubernetes: "1.35" }
    - { from: "1.9", minKubernetes: "1.33", maxKubernetes: "1.36" }
