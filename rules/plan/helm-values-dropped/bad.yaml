apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: worker-a, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: debug }
spec:
  steps:
    - { id: helm, action: run, command: helm upgrade edge repo/edge --set level=debug, affects: {} } # <-
