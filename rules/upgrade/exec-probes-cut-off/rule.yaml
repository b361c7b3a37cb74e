severity: warning
meaning: harm
confidence: high
for: { upgrade: upgrade, workload: reachedWorkload }
when: >-
  workload.step == upgrade.planStep && "kubelet" in upgrade.reaches && workload.execProbeTimeout > 0 &&
  (upgrade.from.contains("-gke.") ? upgrade.from.olderThan("1.35") && upgrade.to.atLeast("1.35") :
  upgrade.from.olderThan("1.20") && upgrade.to.atLeast("1.20"))
say: >-
  kubelet {{upgrade.to}} enforces exec probe timeouts that {{upgrade.from}} ignores
identity: '{{upgrade.to}} {{upgrade.from}}'
blame:
  workload.execProbeTimeout: '{{workload.name}}: times out after {{string(workload.execProbeTimeout)}}s'
  upgrade: 'upgrades to {{upgrade.to}}'
why: |
  The new kubelet enforces exec probe timeouts. Up to 1.19 (1.34 on GKE), exec probes ignore timeoutSeconds. Later
  versions fail the probe after that time, 1s by default. On each upgraded node, a slow liveness probe then restarts its
  container, and a slow readiness probe removes its pod from Services.
fix: |
  Before upgrading, set timeoutSeconds to the command's worst-case duration. This has no effect on the old version.
unless: |
  HTTP, TCP and gRPC probes have always enforced their timeouts.
since: "1.20.0"
sources:
  - https://kubernetes.io/docs/tasks/configure-pod-container/configure-liveness-readiness-startup-probes/#configure-probes
  - https://github.com/kubernetes/kubernetes/pull/94115
  - https://cloud.google.com/kubernetes-engine/docs/deprecations/exec-probe-timeouts
