apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: aws-cloud-controller-manager
spec:
  date: "2026-07-07"
  sources:
    - https://github.com/kubernetes/cloud-provider-aws/blob/master/docs/README.md#compatibility-with-kubernetes
  name: AWS cloud controller manager
  components: [aws-cloud-controller-manager]
  area: control-plane
  images: [provider-aws/cloud-controller-manager]
  sameMinorSince: "1.20"
