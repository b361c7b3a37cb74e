apiVersion: premortem.dev/v1alpha1
kind: ClusterInventory
metadata: { name: case }
spec:
  nodes:
    - { name: cp-1, roles: [control-plane], kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4, taints: [{ key: node-role.kubernetes.io/control-plane, effect: NoSchedule }] }
    - { name: worker, count: 4, kubeletVersion: v1.31.4, kubeProxyVersion: v1.31.4 }
---
apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  steps:
    - { id: cordon, action: cordon, nodes: [worker-1] }
    - { id: drain, action: drain, node: worker-1 }
    - { id: reboot, action: reboot, node: worker-1, async: true, gate: node-not-ready }
    - { id: return, action: gate, node: worker-1, gate: node-ready, deadlines: [{ after: 5m }] }
    - { id: uncordon, action: uncordon, nodes: [worker-1] }
