apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: aws-load-balancer-controller
spec:
  date: "2026-08-17"
  sources:
    - https://github.com/kubernetes-sigs/aws-load-balancer-controller/blob/main/docs/deploy/installation.md#supported-kubernetes-versions
    - https://github.com/kubernetes-sigs/aws-load-balancer-controller/issues/2495
  name: AWS Load Balancer Controller
  components: [aws-load-balancer-controller]
  apiGroups: [elbv2.k8s.aws]
  area: ingress
  images: [aws-load-balancer-controller]
  charts:
    - { chart: "3.0", release: "3.0" }
    - { chart: "3.1", release: "3.1" }
    - { chart: "3.2", release: "3.2" }
    - { chart: "3.3", release: "3.3" }
    - { chart: "3.4", release: "3.4" }
    - { chart: "3.5", release: "3.5" }
  newestKubernetes: "1.36"
  releases:
    - from: "2.0"
      to: "2.1"
      minKubernetes: "1.15"
      maxKubernetes: "1.21"
      failure: the controller needs the removed Ingress API v1beta1
    - from: "2.2"
      to: "2.3"
      minKubernetes: "1.16"
      maxKubernetes: "1.21"
      failure: the controller needs the removed Ingress API v1beta1
    - { from: "2.4", minKubernetes: "1.19" }
    - { from: "2.5", to: "3.5", minKubernetes: "1.22" }
