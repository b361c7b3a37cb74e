# ok: upgrade/bundled-component
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.30.4+rke2r1
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.30.4+rke2r1, kubeProxyVersion: v1.30.4+rke2r1 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.30.4+rke2r1, kubeProxyVersion: v1.30.4+rke2r1 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.30.4+rke2r1, kubeProxyVersion: v1.30.4+rke2r1 }
    - { name: worker-a, kubeletVersion: v1.30.4+rke2r1, kubeProxyVersion: v1.30.4+rke2r1 }
    - { name: worker-b, kubeletVersion: v1.30.4+rke2r1, kubeProxyVersion: v1.30.4+rke2r1 }
    - { name: worker-c, kubeletVersion: v1.30.4+rke2r1, kubeProxyVersion: v1.30.4+rke2r1 }
  etcd: { topology: stacked, version: "3.5.9" }
  loadBalancers:
    - { name: api, vendor: haproxy, fronts: kube-apiserver, members: [cp-1, cp-2, cp-3], onMarkedDown: shutdown-sessions }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: backup, action: backup, duration: 1m }
    - { id: upgrade, action: upgrade, component: control-plane, to: v1.31.12+rke2r1, duration: 20m, rollback: restore the backup }
