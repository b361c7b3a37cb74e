# ok: input/assumed-graceful
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: one-f5 }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: worker, count: 20, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
  loadBalancers:
    - name: api
      vendor: f5-bigip
      fronts: kube-apiserver
      members: [cp-1, cp-2, cp-3]
      serviceDownAction: none
      monitor: { type: https, interval: 5s, timeout: 16s }
      tcp: { idleTimeout: indefinite, keepAliveInterval: 1800s }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: reboot-cp-1, action: reboot, node: cp-1, mode: graceful, duration: 4m }
