apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.32.9
  nodes:
    - { name: worker-a, kubeletVersion: v1.32.9, kubeProxyVersion: v1.31.9 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: proxy }
spec:
  steps:
    - { id: up, action: upgrade, component: kube-proxy, to: v1.32.9, duration: 5m } # <-
