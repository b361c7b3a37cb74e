apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.30.4
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: worker-a, kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: worker-b, kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
    - { name: worker-c, kubeletVersion: v1.30.4, kubeProxyVersion: v1.30.4 }
  controlPlane: { installer: kubeadm }
  loadBalancers:
    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], onMarkedDown: shutdown-sessions }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: backup, action: backup, duration: 1m }
    - { id: host-1, action: upgrade, component: control-plane, node: cp-1, to: v1.31.12, duration: 5m, gate: [apiserver-ready, etcd-healthy], rollback: restore the backup }
    - { id: host-2, action: upgrade, component: control-plane, node: cp-2, to: v1.31.12, duration: 5m, gate: [apiserver-ready, etcd-healthy], rollback: restore the backup }
    - { id: host-3, action: upgrade, component: control-plane, node: cp-3, to: v1.31.12, duration: 5m, gate: [apiserver-ready, etcd-healthy], rollback: restore the backup }
