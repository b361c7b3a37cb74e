severity: 'size(workload.nodes) == 1 && step.action == "drain" ? "info" : "warning"'
meaning: harm
confidence: low
for: { step: step, workload: workload }
when: >-
  step.action in ["drain", "reboot", "shutdown", "disconnect", "replace"] && !(step.action != "drain" && step.drained) &&
  workload.kind != "DaemonSet" && (has(workload.images) ? workload.images.exists(image, image.contains("/alertmanager:") ||
  image.contains("/alertmanager@") || image.contains("/prometheus:") || image.contains("/prometheus@")) :
  (workload.name.contains("alertmanager") || workload.name.contains("prometheus")) && !["operator", "exporter", "adapter",
  "grafana", "pushgateway", "state-metrics"].exists(word, workload.name.contains(word))) &&
  size(workload.nodes) > 0 && (workload.nodes.all(node, node in step.nodes) || workload.path in step.takes) &&
  !(step.respectsBudgets && workload.budgetKeepsPod)
say: >-
  step {{step.id}} {{step.action == "disconnect" ? "cuts off" : "stops"}}
  every pod of {{workload.name}}: no alerts are sent until one is running again
identity: '{{step.id}} {{workload.name}}'
blame:
  workload: 'stops all its pods'
  step.nodes: 'runs on these nodes'
why: |
  Monitoring runs on the nodes under maintenance. No alerts fire until the pods and their volumes are available again.
  Prometheus also has no metrics for that period, which makes any incident harder to diagnose.
fix: |
  Move the monitoring pods first and wait until they are ready. Spread them across batches, and add an external dead
  man's switch.
unless: |
  Draining a single replica is informational, because it returns in a minute or two. Prometheus operators, exporters and
  dashboards are excluded. External alerting or a second monitoring workload removes the risk. So does a
  PodDisruptionBudget that keeps one of the pods through a drain.
inferred: |
  Based on names and images, the alertmanager and prometheus pods are assumed to be this cluster's only monitoring.
sources:
  - https://prometheus.io/docs/alerting/latest/high_availability/
  - https://sre.google/workbook/monitoring/
