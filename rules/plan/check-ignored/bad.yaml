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
  etcd: { topology: stacked }
  loadBalancers:
    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], onMarkedDown: shutdown-sessions }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: one, action: reboot, node: cp-1, mode: graceful, duration: 4m }
    - { id: check, action: gate, gate: etcd-healthy, continueAfter: 20m } # <-
    - { id: two, action: reboot, node: cp-2, mode: graceful, duration: 4m }
