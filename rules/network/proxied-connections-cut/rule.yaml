severity: info
meaning: harm
confidence: low
for: { step: step, cluster: cluster }
when: >-
  (step.networkPlugin == "cilium" || step.action == "rollout" && ("/" + step.workload).endsWith("/cilium-envoy")) && !step.drained
say: >-
  step {{step.id}} restarts {{step.networkPlugin == "" ? "Cilium's Envoy: proxied connections are reset" :
  "the Cilium agents: " + (step.action in ["restart", "rollout", "delete"] && "cilium-envoy" in cluster.daemonSets ? "" :
  "proxied connections are reset and ") + "pods with DNS policies cannot resolve names"}}
identity: '{{step.id}}'
blame:
  step: "restarts the proxies"
why: |
  Restarting the Cilium agent interrupts proxied traffic. Kernel forwarding, load balancing and filtering continue.
  Connections under L7 policies are reset, and lookups under DNS policies (toFQDNs) time out until the agent returns.
  Policy updates and networking for new pods also wait for it.
fix: |
  Pre-pull the image with Cilium's pre-flight check, use a small maxUnavailable, and set upgradeCompatibility to the
  originally installed version. Monitor DNS on the first node.
unless: |
  The node is drained, or the cluster uses no L7 policies, DNS policies, Cilium Ingress or Cilium Gateway API.
  If Envoy has its own DaemonSet, a restart of the agents alone keeps its connections. The DNS proxy is part of the agent.
inferred: |
  Such policies are assumed to exist. Check with
  `kubectl get ciliumnetworkpolicies,ciliumclusterwidenetworkpolicies -A -o yaml`.
sources:
  - https://docs.cilium.io/en/stable/operations/upgrade/#upgrade-impact
  - https://github.com/cilium/design-cfps/pull/32
  - https://github.com/cilium/cilium/issues/21059
  - https://docs.cilium.io/en/stable/security/network/proxy/envoy/
