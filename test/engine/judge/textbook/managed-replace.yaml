apiVersion: premortem.dev/v1alpha1
kind: ChangePlan
metadata: { name: new-image }
spec:
  inventory: managed.yaml
  window: { start: 2026-12-01T22:00, duration: 6h }
  steps:
    - id: group
      each: { role: worker, batch: 1 }
      steps:
        - { id: drain-w, action: drain, flags: { ignoreDaemonsets: true, deleteEmptydirData: true, timeout: 10m }, duration: 2m, gate: pods-ready }
        - { id: new-w, action: replace, duration: 4m, gate: node-ready }
