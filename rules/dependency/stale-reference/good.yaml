# ok: input/assumed-graceful
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], internalIP: 10.0.0.11, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: cp-2, roles: [control-plane], internalIP: 10.0.0.12, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: cp-3, roles: [control-plane], internalIP: 10.0.0.13, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker, count: 3, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
  apiClients:
    - { name: cluster-info, endpoint: '10.0.0.12:6443' }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: change }
spec:
  steps:
    - { id: retire, action: remove, node: cp-1, mode: graceful }
