severity: warning
meaning: harm
confidence: high
for: { host: host }
when: '!host.drained && !host.controlPlane && !has(host.busy)'
say: >-
  step {{host.step}} {{host.action == "disconnect" ? "cuts off" : "stops"}}
  {{host.count == 1 ? host.node : plural(host.count, "worker")}} without a drain, and the
  affected workloads are unknown
identity: '{{host.step}} {{host.count == 1 ? host.node : plural(host.count, "worker")}} {{host.count == 1 ? "it" : "them"}}'
blame:
  host: 'not drained, and the inventory lists no workloads'
explains: [service-unreachable, pod-eviction]
why: |
  The plan stops undrained nodes whose workloads are unknown. Almost every worker runs pods, possibly including DNS, but
  the inventory lists none to check. Services keep routing to them until the node is marked NotReady: after 40s by
  default, or 50s since 1.32.
fix: |
  Drain the nodes first, and add their workloads to the input. A snapshot has them if its role may list pods.
unless: |
  Drained nodes and control-plane nodes are excluded. An empty workloads list declares that no pods run there.
sources:
  - https://kubernetes.io/docs/concepts/architecture/nodes/#condition
  - https://kubernetes.io/docs/tasks/administer-cluster/safely-drain-node/
