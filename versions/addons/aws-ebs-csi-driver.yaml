# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: aws-ebs-csi-driver
spec:
  date: "2026-08-19"
  sources:
    - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/README.md#compatibility
    - https://github.com/kubernetes-sigs/aws-ebs-csi-driver/blob/master/charts/aws-ebs-csi-driver/Chart.yaml
  name: Amazon EBS CSI driver
  components: [aws-ebs-csi-driver]
  area: storage
  images: [aws-ebs-csi-driver]
  newestKubernetes: "1.36"
  releases:
    - { from: "1.10", minKubernetes: "1.17", checkedUpTo: "1.24" }
    - { from: "1.11", to: "1.13", minKubernetes: "1.17", checkedUpTo: "1.25" }
    - { from: "1.14", to: "1.17", minKubernetes: "1.17", checkedUpTo: "1.26" }
    - { from: "1.18", to: "1.21", minKubernetes: "1.17", checkedUpTo: "1.27" }
    - { from: "1.22", to: "1.25", minKubernetes: "1.17", checkedUpTo: "1.28" }
    - { from: "1.26", to: "1.29", minKubernetes: "1.17", checkedUpTo: "1.29" }
    - { from: "1.30", to: "1.33", minKubernetes: "1.17", checkedUpTo: "1.30" }
    - { from: "1.34", to: "1.37", minKubernetes: "1.17", checkedUpTo: "1.31" }
    - { from: "1.38", to: "1.42", minKubernetes: "1.17", checkedUpTo: "1.32" }
    - { from: "1.43", to: "1.48", minKubernetes: "1.17", checkedUpTo: "1.33" }
    - { from: "1.49", to: "1.54", minKubernetes: "1.17", checkedUpTo: "1.34" }
    - { from: "1.55", to: "1.59", minKubernetes: "1.17", checkedUpTo: "1.35" }
    - { from: "1.60", to: "1.64", minKubernetes: "1.17" }
