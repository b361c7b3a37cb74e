apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: external-dns
spec:
  date: "2026-08-22"
  sources:
    - https://github.com/kubernetes-sigs/external-dns/blob/master/README.md#kubernetes-version-compatibility
    - https://github.com/kubernetes-sigs/external-dns/issues/2168
  name: ExternalDNS
  components: [external-dns]
  area: dns
  images: [external-dns]
  newestKubernetes: "1.36"
  releases:
    - { from: "0.1", to: "0.9", maxKubernetes: "1.21", failure: the ingress source needs the removed Ingress API v1beta1 }
    - { from: "0.10", to: "0.17", minKubernetes: "1.19", maxKubernetes: "1.32" }
    - { from: "0.18", to: "0.22", minKubernetes: "1.21" }
