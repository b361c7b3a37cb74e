# Each release states only a minimum. checkedUpTo is the Kubernetes minor that was current at its last patch.
apiVersion: premortem.dev/v1alpha1
kind: AddonSupport
metadata:
  name: aws-efs-csi-driver
spec:
  date: "2026-07-24"
  sources:
    - https://github.com/kubernetes-sigs/aws-efs-csi-driver/blob/master/charts/aws-efs-csi-driver/Chart.yaml
  name: Amazon EFS CSI driver
  components: [aws-efs-csi-driver]
  area: storage
  images: [aws-efs-csi-driver]
  newestKubernetes: "1.36"
  releases:
    - { from: "1.3", minKubernetes: "1.17", checkedUpTo: "1.23" }
    - { from: "1.4", minKubernetes: "1.17", checkedUpTo: "1.26" }
    - { from: "1.5", minKubernetes: "1.17", checkedUpTo: "1.27" }
    - { from: "1.6", minKubernetes: "1.17", checkedUpTo: "1.28" }
    - { from: "1.7", minKubernetes: "1.17", checkedUpTo: "1.29" }
    - { from: "2.0", minKubernetes: "1.17", checkedUpTo: "1.31" }
    - { from: "2.1", to: "2.2", minKubernetes: "1.17", checkedUpTo: "1.34" }
    - { from: "2.3", to: "3.0", minKubernetes: "1.17", checkedUpTo: "1.35" }
    - { from: "3.1", to: "3.4", minKubernetes: "1.17" }
