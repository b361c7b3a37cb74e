apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: upgrade }
spec:
  inventory: managed.yaml
  window: { start: 2026-12-01T22:00, duration: 6h }
  steps:
    - { id: cp, action: upgrade, component: control-plane, to: v1.35.7, duration: 10m, rollback: take the control plane back within seven days }
    - { id: proxy, action: upgrade, component: kube-proxy, to: v1.35.7, duration: 3m }
    - id: workers
      each: { role: worker, batch: 1 }
      steps:
        - { id: drain-w, action: drain, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m }, duration: 2m, gate: pods-ready }
        - { id: kubelet-w, action: upgrade, component: kubelet, to: v1.35.7, duration: 1m, gate: node-ready }
        - { id: back-w, action: uncordon, duration: 1s }
