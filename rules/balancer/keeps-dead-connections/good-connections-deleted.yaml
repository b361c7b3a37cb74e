# ok: kubelet/dead-connection-pool
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.18.6
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: worker-a, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: worker-b, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: worker-c, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
  loadBalancers:
    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], onMarkedDown: none }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: off, action: lb-member, member: cp-1, operation: disable, duration: 1s, wait: 10s }
    - { id: cut, action: lb-connections, member: cp-1, duration: 1s, wait: 1m }
    - { id: reboot, action: reboot, node: cp-1, mode: abrupt, duration: 4m }
    - { id: on, action: lb-member, member: cp-1, operation: enable, duration: 1s }
