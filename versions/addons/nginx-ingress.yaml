apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: nginx-ingress
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/nginx/documentation/blob/main/content/includes/nic/compatibility-tables/nic-k8s.md
    - https://github.com/nginx/kubernetes-ingress/issues/1832
  name: F5 NGINX Ingress Controller
  area: ingress
  images: [nginx/nginx-ingress, nginx-ic/nginx-plus-ingress, nginx-ic-nap/nginx-plus-ingress]
  tested: true
  newestKubernetes: "1.36"
  releases:
    - { from: "1.12", checkedFrom: "1.21", maxKubernetes: "1.21", failure: the controller needs the removed IngressClass API v1beta1 }
    - { from: "3.7", minKubernetes: "1.25", maxKubernetes: "1.31" }
    - { from: "4.0", to: "5.0", minKubernetes: "1.25", maxKubernetes: "1.32" }
    - { from: "5.1", minKubernetes: "1.25", maxKubernetes: "1.33" }
    - { from: "5.2", minKubernetes: "1.27", maxKubernetes: "1.34" }
    - { from: "5.3", minKubernetes: "1.27", maxKubernetes: "1.35" }
    - { from: "5.4", minKubernetes: "1.28", maxKubernetes: "1.35" }
    - { from: "5.5", minKubernetes: "1.29", maxKubernetes: "1.36" }
