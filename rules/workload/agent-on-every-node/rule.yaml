severity: info
meaning: harm
confidence: low
for: { step: step, workload: workload, cluster: cluster }
when: >-
  step.action in ["rollout", "apply"] && step.workload != "" && workload.kind == "DaemonSet" && (step.workload ==
  workload.name || step.workload == workload.path || workload.name.endsWith("/" + step.workload)) && cluster.nodes
  >= 500
say: >-
  step {{step.id}} starts {{workload.name}} on {{cluster.nodes}} nodes: cluster-wide list requests from each may
  overload the API servers
identity: '{{step.id}} {{workload.name}} {{cluster.nodes}} {{cluster.nodes}}'
blame:
  step.workload: "starts on every node"
  workload: "a DaemonSet"
why: |
  An agent starts on every node of a large cluster at once. Listing all pods or Services is harmless in a test cluster,
  but can overload the API when every node does it. DNS then fails as caches expire, and rollback needs the unavailable
  API. This caused the OpenAI outage of 11 December 2024.
fix: |
  Roll out one node pool at a time (OnDelete, or a small maxUnavailable with minReadySeconds). Check API server memory
  after the first pool, and keep host access that does not depend on the API.
unless: |
  Agents that read only objects of their own node, or none.
inferred: |
  The agent is assumed to list objects across the cluster. The inventory does not record this.
sources:
  - https://status.openai.com/incidents/ctrsv3lwd797
