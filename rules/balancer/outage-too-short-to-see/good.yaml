# ok: outage/api-unavailable, input/assumed-graceful
apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-2, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: cp-3, roles: [control-plane], kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: worker-a, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: worker-b, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
    - { name: worker-c, kubeletVersion: v1.18.6, kubeProxyVersion: v1.18.6 }
  loadBalancers:
    - name: api
      vendor: f5-bigip
      fronts: kube-apiserver
      members: [cp-1, cp-2, cp-3]
      serviceDownAction: reset
      monitor: { type: https, interval: 5s, timeout: 16s, recv: "200 OK" }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: reboot-cp-1, action: reboot, node: cp-1, mode: graceful, downtime: 10s, duration: 4m }
