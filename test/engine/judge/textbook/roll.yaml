apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  inventory: inventory.yaml
  window: { start: 2026-12-01T22:00, duration: 6h }
  steps:
    - { id: backup, action: backup, duration: 2m }
    - id: masters
      each: { role: control-plane, batch: 1 }
      steps:
        - { id: drain-m, action: drain, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m }, duration: 1m }
        - { id: reboot-m, action: reboot, mode: graceful, duration: 4m, gate: [node-ready, etcd-healthy, apiserver-ready, lb-member-up] }
        - { id: back-m, action: uncordon, duration: 1s, wait: 2m }
    - id: workers
      each: { role: worker, batch: 1 }
      steps:
        - { id: drain-w, action: drain, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m }, duration: 2m, gate: [pods-ready, endpoints-on-nodes] }
        - { id: reboot-w, action: reboot, mode: graceful, duration: 4m, gate: node-ready }
        - { id: back-w, action: uncordon, duration: 1s }
