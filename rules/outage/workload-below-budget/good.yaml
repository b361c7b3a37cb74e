# ok: input/assumed-graceful
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: small }
spec:
  workloads: []
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.30.14, kubeProxyVersion: v1.30.14 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.30.14, kubeProxyVersion: v1.30.14 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.30.14, kubeProxyVersion: v1.30.14 }
    - { name: worker-a, kubeletVersion: v1.30.14, kubeProxyVersion: v1.30.14, kubelet: { shutdownGracePeriod: 60s } }
    - { name: worker-b, kubeletVersion: v1.30.14, kubeProxyVersion: v1.30.14, kubelet: { shutdownGracePeriod: 60s } }
  loadBalancers:
    - name: api
      vendor: f5-bigip
      fronts: kube-apiserver
      members: [cp-1, cp-2, cp-3]
      serviceDownAction: reset
      monitor: { type: https, interval: 5s, timeout: 16s }
      tcp: { idleTimeout: indefinite, keepAliveInterval: 1800s }
  dns:
    provider: coredns
    replicas: 2
    budget: { minAvailable: 1 }
    pods:
      - { name: coredns-a, node: worker-a, ip: 10.244.3.2, ready: true }
      - { name: coredns-b, node: worker-b, ip: 10.244.4.2, ready: true }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: reboot, action: reboot, nodes: [worker-a, worker-b], batch: 1, mode: graceful, duration: 4m, gate: [node-ready, endpoints-on-nodes] }
