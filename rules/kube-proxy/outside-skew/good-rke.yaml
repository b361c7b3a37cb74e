# ok: upgrade/bundled-component
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  kubernetesVersion: v1.30.6+rke2r1
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.30.6+rke2r1, kubeProxyVersion: v1.30.6+rke2r1 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.30.6+rke2r1, kubeProxyVersion: v1.30.6+rke2r1 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.30.6+rke2r1, kubeProxyVersion: v1.30.6+rke2r1 }
    - { name: worker-a, kubeletVersion: v1.30.6+rke2r1, kubeProxyVersion: v1.30.6+rke2r1 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: backup, action: backup, duration: 1m }
    - id: servers
      each: { role: control-plane, batch: 1 }
      steps:
        - { id: server, action: upgrade, component: cluster, to: v1.31.12+rke2r1, duration: 5m, gate: [apiserver-ready, etcd-healthy], rollback: restore the backup }
