apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: upgrade }
spec:
  inventory: inventory.yaml
  window: { start: 2026-12-01T22:00, duration: 6h }
  steps:
    - { id: backup, action: backup, duration: 2m }
    - id: masters
      each: { role: control-plane, batch: 1 }
      steps:
        - { id: cp, action: upgrade, component: control-plane, to: v1.32.9, duration: 5m, gate: [apiserver-ready, etcd-healthy], rollback: restore the backup }
    - { id: proxy, action: upgrade, component: kube-proxy, to: v1.32.9, duration: 3m }
    - id: masters-kubelet
      each: { role: control-plane, batch: 1 }
      steps:
        - { id: drain-m, action: drain, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m }, duration: 1m }
        - { id: kubelet-m, action: upgrade, component: kubelet, to: v1.32.9, duration: 1m, gate: node-ready }
        - { id: back-m, action: uncordon, duration: 1s }
    - id: workers
      each: { role: worker, batch: 1 }
      steps:
        - { id: drain-w, action: drain, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m }, duration: 2m, gate: [pods-ready, endpoints-on-nodes] }
        - { id: kubelet-w, action: upgrade, component: kubelet, to: v1.32.9, duration: 1m, gate: node-ready }
        - { id: back-w, action: uncordon, duration: 1s }
