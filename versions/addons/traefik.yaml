# The chart states only a minimum. checkedUpTo is the Kubernetes minor that was current at the last chart that installs the release.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: traefik
spec:
  date: "2026-08-21"
  sources:
    - https://github.com/traefik/traefik-helm-chart/blob/master/traefik/Chart.yaml
    - https://github.com/rancher/rke2/blob/master/scripts/build-images
    - https://github.com/traefik/traefik/issues/8342
    - https://github.com/nebari-dev/nebari/issues/1488
  name: Traefik
  components: [traefik]
  apiGroups: [traefik.io]
  area: ingress
  images: [traefik, rancher/hardened-traefik]
  newestKubernetes: "1.36"
  releases:
    - { from: "2.4", checkedFrom: "1.21", maxKubernetes: "1.21", failure: the Ingress provider needs the removed Ingress API v1beta1 }
    - { from: "2.9", minKubernetes: "1.16", checkedUpTo: "1.27" }
    - { from: "2.10", minKubernetes: "1.16", checkedUpTo: "1.28" }
    - { from: "2.11", minKubernetes: "1.16", checkedUpTo: "1.29" }
    - { from: "3.0", minKubernetes: "1.22", checkedUpTo: "1.30" }
    - { from: "3.1", minKubernetes: "1.22", checkedUpTo: "1.31" }
    - { from: "3.2", minKubernetes: "1.22", checkedUpTo: "1.32" }
    - { from: "3.3", to: "3.4", minKubernetes: "1.22", checkedUpTo: "1.33" }
    - { from: "3.5", minKubernetes: "1.22", checkedUpTo: "1.34" }
    - { from: "3.6", minKubernetes: "1.22" }
    - { from: "3.7", minKubernetes: "1.25" }
