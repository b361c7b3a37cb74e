severity: warning
meaning: harm
confidence: high
for: { host: host }
when: >-
  !host.drained && host.busy && !(has(host.mode) && host.mode == "abrupt") && host.shutdownGracePeriod == 0.0
say: >-
  step {{host.step}} kills the pods on {{host.count == 1 ? host.node : plural(host.count, "node")}}: there is no drain
  or graceful node shutdown
identity: '{{host.step}} {{host.count == 1 ? host.node + " with pods on it" : plural(host.count, "node") + " with pods on them"}}:'
blame:
  host: "not drained"
  host.shutdownGracePeriod: 'graceful node shutdown is disabled'
why: |
  Pods are killed without a grace period when their host stops. shutdownGracePeriod defaults to 0, so systemd stops
  containers along with all other processes. Connections break, and Services keep routing to the pods until the node is
  marked NotReady.
fix: |
  Drain the node first. Or set shutdownGracePeriod and shutdownGracePeriodCriticalPods, with a higher InhibitDelayMaxSec
  in logind.
unless: |
  The node is drained, has no listed pods, or is powered off abruptly.
sources:
  - https://kubernetes.io/docs/concepts/cluster-administration/node-shutdown/#graceful-node-shutdown
