severity: info
meaning: harm
confidence: low
for: { host: host, workload: workload, cluster: cluster }
when: >-
  !cluster.healthChecked && host.outage > 300.0 && host.action in ["reboot", "shutdown", "disconnect"] &&
  (workload.name.contains("capi-controller-manager") || workload.name.contains("machine-api-controllers") ||
  has(workload.images) && workload.images.exists(image, image.contains("cluster-api-controller"))) &&
  !(workload.idleFrom <= host.at && host.at < workload.idleTo) &&
  !("pauses-remediation" in host.effectsBefore)
say: >-
  {{workload.name}} may replace {{host.node}}, which is down for {{string(int(host.outage / 60.0))}}m in step
  {{host.step}}
identity: '{{host.node}} {{string(int(host.outage / 60.0))}} {{host.step}}, {{workload.name}}'
blame:
  workload: "replaces nodes that stay NotReady"
  host: "stopped here"
why: |
  Cluster API may replace a node that boots too slowly. A MachineHealthCheck deletes a machine whose node stays NotReady
  beyond its timeout, often five minutes. The plan keeps waiting for the deleted node and does not cover its
  replacement.
fix: |
  Annotate the machines (cluster.x-k8s.io/skip-remediation) or pause the cluster for the window, or raise the
  timeout of the MachineHealthCheck above the longest boot.
unless: |
  No MachineHealthCheck covers the nodes, or an earlier command annotates them or pauses the cluster. If you provide the
  output of `kubectl get machinehealthchecks -A -o json` from the management cluster, plan/health-check-times-out checks
  the actual timeouts instead.
inferred: |
  A MachineHealthCheck with a five-minute timeout is assumed to cover these nodes.
sources:
  - https://cluster-api.sigs.k8s.io/tasks/automated-machine-management/healthchecking
  - https://github.com/kubernetes-sigs/cluster-api/blob/main/docs/book/src/tasks/automated-machine-management/healthchecking.md
