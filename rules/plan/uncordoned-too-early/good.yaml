apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker-a, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker-b, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
    - { name: worker-c, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
  loadBalancers:
    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], onMarkedDown: shutdown-sessions }
  workloads:
    - name: api
      namespace: shop
      replicas: 2
      budget: { minAvailable: 1 }
      pods: [{ name: p-0, node: worker-a, ready: true }, { name: p-1, node: worker-b, ready: true }]
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: drain, action: drain, node: worker-a, onFailure: stop }
    - { id: reboot, action: reboot, node: worker-a, mode: graceful, duration: 5m, async: true, gate: [node-rebooted, node-ready] }
    - { id: back, action: uncordon, node: worker-a }
