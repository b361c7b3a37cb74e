# ok: outage/api-unavailable, outage/etcd-no-quorum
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
    - { id: scale, action: scale, workload: shop/api, replicas: 3, onFailure: stop }
    - { id: power-off, action: shutdown, nodes: [cp-1, cp-2, cp-3], mode: graceful }
    - { id: power-on, action: start, nodes: [cp-1, cp-2, cp-3] }
