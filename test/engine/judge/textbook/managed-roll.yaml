apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: patch }
spec:
  inventory: managed.yaml
  window: { start: 2026-12-01T22:00, duration: 6h }
  steps:
    - id: workers
      each: { role: worker, batch: 1 }
      steps:
        - { id: drain-w, action: drain, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m }, duration: 2m, gate: pods-ready }
        - { id: reboot-w, action: reboot, mode: graceful, duration: 4m, gate: node-ready }
        - { id: back-w, action: uncordon, duration: 1s }
