severity: warning
meaning: harm
confidence: high
for: { drain: drain, workload: workload }
when: >-
  drain.gracePeriod >= 0 && workload.kind != "DaemonSet" && double(drain.gracePeriod) < workload.grace &&
  workload.nodes.exists(node, node in drain.nodes)
say: >-
  step {{drain.step}} gives pods {{drain.gracePeriod}}s to terminate, but {{workload.name}} needs {{workload.grace}}s
identity: '{{drain.step}} {{drain.gracePeriod}} {{workload.name}} {{workload.grace}}'
blame:
  drain.gracePeriod: 'overrides terminationGracePeriodSeconds'
  workload.grace: 'needs {{workload.grace}}s'
why: |
  The drain shortens the termination grace period of pods. --grace-period overrides terminationGracePeriodSeconds for
  every pod on the node. Pods can be killed while writing data or draining connections.
fix: |
  Remove gracePeriod so that each pod uses its own, or set it to the longest period on the node.
unless: |
  No pod needs a longer grace period than the drain allows.
sources:
  - https://kubernetes.io/docs/reference/kubectl/generated/kubectl_drain/
  - https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/#pod-termination
