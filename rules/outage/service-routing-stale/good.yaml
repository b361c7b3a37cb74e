# ok: input/assumed-graceful
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: stale }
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
  dns:
    provider: coredns
    pods:
      - { name: coredns-a, node: worker-1, ip: 10.244.0.2 }
      - { name: coredns-b, node: worker-2, ip: 10.244.1.2 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: reboot-cp-1, action: reboot, node: cp-1, mode: graceful, duration: 4m }
