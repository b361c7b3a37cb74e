apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: vsphere-cloud-provider
spec:
  date: "2026-08-19"
  sources:
    - https://github.com/kubernetes/cloud-provider-vsphere/blob/master/README.md#compatibility-with-kubernetes
  name: vSphere cloud provider
  components: [vsphere-cpi]
  area: control-plane
  images: [cloud-pv-vsphere/cloud-provider-vsphere]
  sameChartVersion: true
  sameMinorSince: "1.29"
