# The project defines its supported versions as those whose end-to-end tests pass.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: ingress-nginx
spec:
  date: "2026-12-26"
  sources:
    - https://github.com/kubernetes/ingress-nginx/blob/main/README.md
    - https://github.com/kubernetes/ingress-nginx/blob/controller-v0.51.0/internal/ingress/controller/store/store.go
    - https://github.com/rancher/rke2/blob/master/scripts/build-images
  name: ingress-nginx
  components: [ingress-nginx]
  area: ingress
  images:
    - ingress-nginx/controller
    - ingress-nginx/controller-chroot
    - kubernetes-ingress-controller/nginx-ingress-controller
    - rancher/nginx-ingress-controller
  tested: true
  charts:
    - { chart: "4.10", release: "1.10" }
    - { chart: "4.11", release: "1.11" }
    - { chart: "4.12", release: "1.12" }
    - { chart: "4.13", release: "1.13" }
    - { chart: "4.14", release: "1.14" }
    - { chart: "4.15", release: "1.15" }
  retired:
    source: https://github.com/kubernetes/ingress-nginx/blob/main/README.md#retiring
  releases:
    - { from: "0.47", to: "0.51", maxKubernetes: "1.21", failure: the controller watches the removed Ingress API v1beta1 }
    - { from: "1.0", to: "1.1", minKubernetes: "1.19", maxKubernetes: "1.22" }
    - { from: "1.1.1", to: "1.2", minKubernetes: "1.19", maxKubernetes: "1.23" }
    - { from: "1.3", minKubernetes: "1.20", maxKubernetes: "1.24" }
    - { from: "1.4", minKubernetes: "1.22", maxKubernetes: "1.25" }
    - { from: "1.5", minKubernetes: "1.23", maxKubernetes: "1.25" }
    - { from: "1.6", minKubernetes: "1.23", maxKubernetes: "1.26" }
    - { from: "1.7", minKubernetes: "1.24", maxKubernetes: "1.26" }
    - { from: "1.7.1", to: "1.8", minKubernetes: "1.24", maxKubernetes: "1.27" }
    - { from: "1.9", minKubernetes: "1.25", maxKubernetes: "1.28" }
    - { from: "1.9.6", minKubernetes: "1.25", maxKubernetes: "1.29" }
    - { from: "1.10", minKubernetes: "1.26", maxKubernetes: "1.29" }
    - { from: "1.10.1", to: "1.11", minKubernetes: "1.26", maxKubernetes: "1.30" }
    - { from: "1.12", minKubernetes: "1.28", maxKubernetes: "1.32" }
    - { from: "1.13", minKubernetes: "1.29", maxKubernetes: "1.33" }
    - { from: "1.14", minKubernetes: "1.30", maxKubernetes: "1.34" }
    - { from: "1.15", minKubernetes: "1.31", maxKubernetes: "1.35" }
